// Asks a node's pod-resources API with Kubernetes' own messages, and prints the answer as JSON:
//
//	podresources SOCKET list | allocatable | get NAMESPACE NAME
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	api "k8s.io/kubelet/pkg/apis/podresources/v1"
)

func main() {
	connection, err := grpc.NewClient("unix://"+os.Args[1], grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		log.Fatal(err)
	}
	node, ctx := api.NewPodResourcesListerClient(connection), context.Background()
	var answer any
	switch os.Args[2] {
	case "list":
		answer, err = node.List(ctx, &api.ListPodResourcesRequest{})
	case "allocatable":
		answer, err = node.GetAllocatableResources(ctx, &api.AllocatableResourcesRequest{})
	default:
		answer, err = node.Get(ctx, &api.GetPodResourcesRequest{PodNamespace: os.Args[3], PodName: os.Args[4]})
	}
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(answer)
	}
	if err != nil {
		log.Fatal(err)
	}
}
