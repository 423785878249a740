// A CSI driver for the system tests. Its volumes are files, attached as loop devices, with ext4 on them; an inline volume is a
// tmpfs. It needs the host's losetup, mkfs.ext4 and mount. It is strict where the specification binds the caller,
// and prints each request that changes something as a line, for the tests to read.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"
	"path"
	"strings"
	"sync"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
)

const (
	name        = "loop.nakhoda.org"
	topologyKey = name + "/rack"
)

var (
	socket = flag.String("socket", "/csi/csi.sock", "where to listen")
	disks  = flag.String("disks", "/disks", "the folder of the volumes' files")
	rack   = &csi.Topology{Segments: map[string]string{topologyKey: "r1"}}
)

type identity struct {
	csi.UnimplementedIdentityServer
}

func (identity) GetPluginInfo(context.Context, *csi.GetPluginInfoRequest) (*csi.GetPluginInfoResponse, error) {
	return &csi.GetPluginInfoResponse{Name: name, VendorVersion: "1"}, nil
}

func (identity) Probe(context.Context, *csi.ProbeRequest) (*csi.ProbeResponse, error) {
	return &csi.ProbeResponse{}, nil
}

func (identity) GetPluginCapabilities(context.Context, *csi.GetPluginCapabilitiesRequest) (*csi.GetPluginCapabilitiesResponse, error) {
	all := []*csi.PluginCapability{{Type: &csi.PluginCapability_VolumeExpansion_{
		VolumeExpansion: &csi.PluginCapability_VolumeExpansion{Type: csi.PluginCapability_VolumeExpansion_ONLINE}}}}
	for _, kind := range []csi.PluginCapability_Service_Type{
		csi.PluginCapability_Service_CONTROLLER_SERVICE,
		csi.PluginCapability_Service_VOLUME_ACCESSIBILITY_CONSTRAINTS,
	} {
		all = append(all, &csi.PluginCapability{Type: &csi.PluginCapability_Service_{Service: &csi.PluginCapability_Service{Type: kind}}})
	}
	return &csi.GetPluginCapabilitiesResponse{Capabilities: all}, nil
}

func run(command ...string) (string, error) {
	output, err := exec.Command(command[0], command[1:]...).CombinedOutput()
	if err != nil {
		return "", status.Errorf(codes.Internal, "%s: %v: %s", strings.Join(command, " "), err, output)
	}
	return strings.TrimSpace(string(output)), nil
}

func main() {
	flag.Parse()
	os.Remove(*socket)
	listener, err := net.Listen("unix", *socket)
	if err != nil {
		log.Fatal(err)
	}
	var one sync.Mutex
	server := grpc.NewServer(grpc.UnaryInterceptor(
		func(ctx context.Context, request any, info *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
			one.Lock()
			defer one.Unlock()
			answer, err := handle(ctx, request)
			if call := path.Base(info.FullMethod); strings.HasSuffix(call, "Volume") {
				text, _ := protojson.Marshal(request.(proto.Message))
				fmt.Println(call, status.Code(err), string(text))
			}
			return answer, err
		}))
	csi.RegisterIdentityServer(server, identity{})
	csi.RegisterControllerServer(server, controller{})
	csi.RegisterNodeServer(server, node{})
	log.Fatal(server.Serve(listener))
}
