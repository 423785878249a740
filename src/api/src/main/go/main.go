// Writes the schemas and the protobuf messages of Kubernetes' stable API types. src/api/generate runs it; no build does.
package main

import (
	"encoding/json"
	"log"
	"os"
	"path/filepath"
	"reflect"
	"regexp"

	discoveryv2 "k8s.io/api/apidiscovery/v2"
	discoveryv2beta1 "k8s.io/api/apidiscovery/v2beta1"
	apiextensions "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	apiregistration "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1"
)

// A table has, for each type, its fields' notations.
type table map[string]map[string]string

var stableVersion = regexp.MustCompile(`^v\d+$`)

// Kinds that are registered, but that no API server serves.
var internalKinds = map[string]bool{"RangeAllocation": true, "PodStatusResult": true}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("specify the resource directory of the package org.nakhoda.api")
	}
	roots := servedTypes()
	write("schema/definitions.json", schemas(roots))
	write("protobuf/messages.json", messages(append(roots,
		reflect.TypeFor[discoveryv2.APIGroupDiscoveryList](), reflect.TypeFor[discoveryv2beta1.APIGroupDiscoveryList]())))
}

func servedTypes() []reflect.Type {
	roots := []reflect.Type{
		reflect.TypeFor[apiextensions.CustomResourceDefinition](), reflect.TypeFor[apiregistration.APIService](),
		reflect.TypeFor[meta.Status](), reflect.TypeFor[meta.DeleteOptions](),
		reflect.TypeFor[meta.APIGroupList](), reflect.TypeFor[meta.APIResourceList](), reflect.TypeFor[meta.APIVersions](),
	}
	for kind, t := range scheme.Scheme.AllKnownTypes() {
		_, isObject := t.FieldByName("ObjectMeta")
		if isObject && stableVersion.MatchString(kind.Version) && !internalKinds[kind.Kind] {
			roots = append(roots, t)
		}
	}
	return roots
}

func write(file string, content table) {
	bytes, err := json.MarshalIndent(content, "", " ")
	if err == nil {
		err = os.WriteFile(filepath.Join(os.Args[1], file), append(bytes, '\n'), 0o644)
	}
	if err != nil {
		log.Fatal(err)
	}
}
