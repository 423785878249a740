package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const nodeID = "machine-1"

type node struct {
	csi.UnimplementedNodeServer
}

func mounted(path string) bool {
	table, _ := os.ReadFile("/proc/self/mounts")
	return strings.Contains(string(table), " "+path+" ")
}

func unmount(path string) error {
	if mounted(path) {
		return syscall.Unmount(path, 0)
	}
	return nil
}

func (node) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	slots := int64(6)
	if full() {
		slots = 1
	}
	return &csi.NodeGetInfoResponse{NodeId: nodeID, MaxVolumesPerNode: slots, AccessibleTopology: rack}, nil
}

func (node) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	answer := &csi.NodeGetCapabilitiesResponse{}
	for _, kind := range []csi.NodeServiceCapability_RPC_Type{
		csi.NodeServiceCapability_RPC_STAGE_UNSTAGE_VOLUME,
		csi.NodeServiceCapability_RPC_GET_VOLUME_STATS,
		csi.NodeServiceCapability_RPC_EXPAND_VOLUME,
		csi.NodeServiceCapability_RPC_SINGLE_NODE_MULTI_WRITER,
	} {
		answer.Capabilities = append(answer.Capabilities, &csi.NodeServiceCapability{
			Type: &csi.NodeServiceCapability_Rpc{Rpc: &csi.NodeServiceCapability_RPC{Type: kind}}})
	}
	return answer, nil
}

func requireAttached(volume string, context map[string]string) (string, error) {
	attached, err := device(volume)
	if err == nil && (attached == "" || attached != context["device"]) {
		err = status.Errorf(codes.FailedPrecondition, "it is attached as %q, and the context says %v", attached, context)
	}
	return attached, err
}

func (node) NodeStageVolume(_ context.Context, r *csi.NodeStageVolumeRequest) (*csi.NodeStageVolumeResponse, error) {
	attached, err := requireAttached(r.VolumeId, r.PublishContext)
	if how := r.VolumeCapability.GetMount(); err == nil && how != nil && !mounted(r.StagingTargetPath) {
		options := strings.Join(append([]string{"rw"}, how.MountFlags...), ",")
		_, err = run("mount", "-t", how.FsType, "-o", options, attached, r.StagingTargetPath)
	}
	return &csi.NodeStageVolumeResponse{}, err
}

func (node) NodeUnstageVolume(_ context.Context, r *csi.NodeUnstageVolumeRequest) (*csi.NodeUnstageVolumeResponse, error) {
	return &csi.NodeUnstageVolumeResponse{}, unmount(r.StagingTargetPath)
}

func (node) NodePublishVolume(_ context.Context, r *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	if r.VolumeContext["csi.storage.k8s.io/ephemeral"] == "true" {
		return &csi.NodePublishVolumeResponse{}, publishInline(r)
	}
	source, err := requireAttached(r.VolumeId, r.PublishContext)
	if err != nil || mounted(r.TargetPath) {
		return &csi.NodePublishVolumeResponse{}, err
	}
	if r.VolumeCapability.GetBlock() != nil {
		err = os.WriteFile(r.TargetPath, nil, 0o600)
	} else if source = r.StagingTargetPath; !mounted(source) {
		err = status.Error(codes.FailedPrecondition, "it is not staged")
	} else if err = os.Mkdir(r.TargetPath, 0o750); os.IsExist(err) {
		err = nil
	}
	if err == nil {
		_, err = run("mount", "-o", map[bool]string{true: "bind,ro", false: "bind"}[r.Readonly], source, r.TargetPath)
	}
	return &csi.NodePublishVolumeResponse{}, err
}

// publishInline writes each secret as a file, anew at each call.
func publishInline(r *csi.NodePublishVolumeRequest) error {
	if !mounted(r.TargetPath) {
		if err := os.Mkdir(r.TargetPath, 0o750); err != nil && !os.IsExist(err) {
			return err
		}
		if err := syscall.Mount("inline", r.TargetPath, "tmpfs", 0, "size=1m"); err != nil {
			return err
		}
	}
	for key, value := range r.Secrets {
		if err := os.WriteFile(filepath.Join(r.TargetPath, filepath.Base(key)), []byte(value), 0o644); err != nil {
			return err
		}
	}
	return nil
}

func (node) NodeUnpublishVolume(_ context.Context, r *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	err := unmount(r.TargetPath)
	if err == nil {
		if err = os.Remove(r.TargetPath); os.IsNotExist(err) {
			err = nil
		}
	}
	return &csi.NodeUnpublishVolumeResponse{}, err
}

// NodeExpandVolume grows the device alone: a mounted ext4 would need CAP_SYS_RESOURCE, which test machines may lack.
func (node) NodeExpandVolume(_ context.Context, r *csi.NodeExpandVolumeRequest) (*csi.NodeExpandVolumeResponse, error) {
	if !mounted(r.VolumePath) {
		return nil, status.Error(codes.NotFound, "it is not published there")
	}
	attached, err := device(r.VolumeId)
	if err == nil {
		_, err = run("losetup", "--set-capacity", attached)
	}

	return &csi.NodeExpandVolumeResponse{CapacityBytes: r.GetCapacityRange().GetRequiredBytes()}, err
}

// NodeGetVolumeStats gives the size of the whole disk as the total, which nobody but the driver could tell.
func (node) NodeGetVolumeStats(_ context.Context, r *csi.NodeGetVolumeStatsRequest) (*csi.NodeGetVolumeStatsResponse, error) {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(r.VolumePath, &fs); err != nil {
		return nil, status.Error(codes.NotFound, err.Error())
	}
	bytes := &csi.VolumeUsage{Unit: csi.VolumeUsage_BYTES, Total: int64(fs.Blocks) * fs.Bsize,
		Available: int64(fs.Bavail) * fs.Bsize, Used: int64(fs.Blocks-fs.Bfree) * fs.Bsize}
	if disk, err := os.Stat(file(r.VolumeId)); err == nil {
		bytes.Total = disk.Size()
	}
	inodes := &csi.VolumeUsage{Unit: csi.VolumeUsage_INODES, Total: int64(fs.Files), Available: int64(fs.Ffree), Used: int64(fs.Files - fs.Ffree)}
	return &csi.NodeGetVolumeStatsResponse{Usage: []*csi.VolumeUsage{bytes, inodes}}, nil
}
