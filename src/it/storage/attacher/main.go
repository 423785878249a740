// Stands in for Kubernetes' external-attacher in the system tests: it has a driver attach what a VolumeAttachment asks for,
// writes the outcome into the status, and holds the object by a finalizer until the driver has detached the volume.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
	storage "k8s.io/api/storage/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

type attacher struct {
	api    kubernetes.Interface
	driver csi.ControllerClient
}

func (a attacher) nodeID(ctx context.Context, spec storage.VolumeAttachmentSpec) (string, error) {
	node, err := a.api.StorageV1().CSINodes().Get(ctx, spec.NodeName, meta.GetOptions{})
	if err != nil {
		return "", err
	}
	for _, driver := range node.Spec.Drivers {
		if driver.Name == spec.Attacher {
			return driver.NodeID, nil
		}
	}
	return "", fmt.Errorf("CSINode %s does not list %s", spec.NodeName, spec.Attacher)
}

func (a attacher) carryOut(ctx context.Context, one *storage.VolumeAttachment) error {
	attachments := a.api.StorageV1().VolumeAttachments()
	volume, err := a.api.CoreV1().PersistentVolumes().Get(ctx, *one.Spec.Source.PersistentVolumeName, meta.GetOptions{})
	if err != nil {
		return err
	}
	node, err := a.nodeID(ctx, one.Spec)
	if err != nil {
		return err
	}
	handle := volume.Spec.CSI.VolumeHandle
	if one.DeletionTimestamp != nil {
		if _, err = a.driver.ControllerUnpublishVolume(ctx, &csi.ControllerUnpublishVolumeRequest{VolumeId: handle, NodeId: node}); err == nil {
			one.Finalizers = nil
			_, err = attachments.Update(ctx, one, meta.UpdateOptions{})
		}
		return err
	}
	one.Finalizers = []string{"nakhoda.org/attacher"}
	if one, err = attachments.Update(ctx, one, meta.UpdateOptions{}); err != nil {
		return err
	}
	answer, err := a.driver.ControllerPublishVolume(ctx, &csi.ControllerPublishVolumeRequest{VolumeId: handle, NodeId: node})
	if err != nil {
		code := int32(status.Code(err))
		one.Status.AttachError = &storage.VolumeError{Message: err.Error(), ErrorCode: &code}
		_, unwritten := attachments.UpdateStatus(ctx, one, meta.UpdateOptions{})
		return errors.Join(err, unwritten)
	}
	one.Status = storage.VolumeAttachmentStatus{Attached: true, AttachmentMetadata: answer.PublishContext}
	_, err = attachments.UpdateStatus(ctx, one, meta.UpdateOptions{})
	return err
}

func main() {
	socket := flag.String("csi-address", "/csi/csi.sock", "the driver's socket")
	flag.Parse()
	config, err := rest.InClusterConfig()
	if err != nil {
		log.Fatal(err)
	}
	connection, err := grpc.NewClient("unix://"+*socket, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		log.Fatal(err)
	}
	a := attacher{kubernetes.NewForConfigOrDie(config), csi.NewControllerClient(connection)}
	for range time.Tick(500 * time.Millisecond) {
		all, err := a.api.StorageV1().VolumeAttachments().List(context.Background(), meta.ListOptions{})
		if err != nil {
			log.Print(err)
			continue
		}
		for _, one := range all.Items {
			if one.DeletionTimestamp != nil || !one.Status.Attached {
				if err := a.carryOut(context.Background(), &one); err != nil {
					log.Print(one.Name, ": ", err)
				}
			}
		}
	}
}
