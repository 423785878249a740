package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

type controller struct {
	csi.UnimplementedControllerServer
}

func file(volume string) string {
	return filepath.Join(*disks, volume)
}

// full is whether a test has said, by a file of that name, that something else has taken the machine's free slots.
func full() bool {
	_, err := os.Stat(file("full"))
	return err == nil
}

// device is the loop device of a volume; empty if it is not attached.
func device(volume string) (string, error) {
	if _, err := os.Stat(file(volume)); err != nil {
		return "", status.Error(codes.NotFound, err.Error())
	}
	return run("losetup", "--noheadings", "--output", "NAME", "--associated", file(volume))
}

func (controller) ControllerGetCapabilities(context.Context, *csi.ControllerGetCapabilitiesRequest) (*csi.ControllerGetCapabilitiesResponse, error) {
	answer := &csi.ControllerGetCapabilitiesResponse{}
	for _, kind := range []csi.ControllerServiceCapability_RPC_Type{
		csi.ControllerServiceCapability_RPC_CREATE_DELETE_VOLUME,
		csi.ControllerServiceCapability_RPC_PUBLISH_UNPUBLISH_VOLUME,
		csi.ControllerServiceCapability_RPC_EXPAND_VOLUME,
		csi.ControllerServiceCapability_RPC_SINGLE_NODE_MULTI_WRITER,
	} {
		answer.Capabilities = append(answer.Capabilities, &csi.ControllerServiceCapability{
			Type: &csi.ControllerServiceCapability_Rpc{Rpc: &csi.ControllerServiceCapability_RPC{Type: kind}}})
	}
	return answer, nil
}

func (controller) CreateVolume(_ context.Context, r *csi.CreateVolumeRequest) (*csi.CreateVolumeResponse, error) {
	size := r.GetCapacityRange().GetRequiredBytes()
	if _, err := os.Stat(file(r.Name)); err != nil {
		if err := os.WriteFile(file(r.Name), nil, 0o600); err != nil {
			return nil, err
		}
		if err := os.Truncate(file(r.Name), size); err != nil {
			return nil, err
		}
		if r.VolumeCapabilities[0].GetMount() != nil {
			if _, err := run("mkfs.ext4", "-q", file(r.Name)); err != nil {
				return nil, err
			}
		}
	}
	return &csi.CreateVolumeResponse{
		Volume: &csi.Volume{VolumeId: r.Name, CapacityBytes: size, AccessibleTopology: []*csi.Topology{rack}}}, nil
}

func (controller) DeleteVolume(_ context.Context, r *csi.DeleteVolumeRequest) (*csi.DeleteVolumeResponse, error) {
	if attached, _ := device(r.VolumeId); attached != "" {
		return nil, status.Error(codes.FailedPrecondition, "it is attached")
	}
	return &csi.DeleteVolumeResponse{}, os.RemoveAll(file(r.VolumeId))
}

func (controller) ControllerPublishVolume(_ context.Context, r *csi.ControllerPublishVolumeRequest) (*csi.ControllerPublishVolumeResponse, error) {
	if r.NodeId != nodeID {
		return nil, status.Errorf(codes.NotFound, "no node %q", r.NodeId)
	}
	attached, err := device(r.VolumeId)
	if err == nil && attached == "" {
		if full() {
			return nil, status.Error(codes.ResourceExhausted, "all slots are taken")
		}
		attached, err = run("losetup", "--find", "--show", file(r.VolumeId))
	}
	return &csi.ControllerPublishVolumeResponse{PublishContext: map[string]string{"device": attached}}, err
}

// ControllerUnpublishVolume lets go of a device that is still mounted as soon as it is not.
func (controller) ControllerUnpublishVolume(_ context.Context, r *csi.ControllerUnpublishVolumeRequest) (*csi.ControllerUnpublishVolumeResponse, error) {
	var err error
	if attached, _ := device(r.VolumeId); strings.HasPrefix(attached, "/dev/") {
		_, err = run("losetup", "--detach", attached)
	}
	return &csi.ControllerUnpublishVolumeResponse{}, err
}

func (controller) ControllerExpandVolume(_ context.Context, r *csi.ControllerExpandVolumeRequest) (*csi.ControllerExpandVolumeResponse, error) {
	size := r.GetCapacityRange().GetRequiredBytes()
	return &csi.ControllerExpandVolumeResponse{CapacityBytes: size, NodeExpansionRequired: true}, os.Truncate(file(r.VolumeId), size)
}
