// Sends requests with client-go: a step a line comes in, an answer a line goes out, as ClientProcess.java describes.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"net/http"
	"os"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

type step struct {
	Verb, Name, Value string
	Headers           map[string]string
}

type answer struct {
	Name     string `json:"name"`
	Status   int    `json:"status"`
	Protocol string `json:"protocol"`
	Value    string `json:"value"`
}

// An exchange travels in its request's context, under exchangeKey.
type exchange struct {
	step   step
	answer answer
}

type exchangeKey struct{}

// An observer adds a step's headers, and notes the status and the protocol.
type observer struct{ next http.RoundTripper }

func (o observer) RoundTrip(request *http.Request) (*http.Response, error) {
	current := request.Context().Value(exchangeKey{}).(*exchange)
	if current.answer.Status != 0 {
		return nil, errors.New("client-go had to repeat the request")
	}
	request = request.Clone(request.Context())
	for name, value := range current.step.Headers {
		request.Header.Set(name, value)
	}
	response, err := o.next.RoundTrip(request)
	if err == nil {
		current.answer.Status, current.answer.Protocol = response.StatusCode, response.Proto
		if response.ProtoMajor == 2 {
			current.answer.Protocol = "HTTP/2"
		}
	}
	return response, err
}

func call(ctx context.Context, maps dynamic.ResourceInterface, s step) (*unstructured.Unstructured, error) {
	body := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1",
		"kind":       "ConfigMap",
		"metadata":   map[string]any{"name": s.Name},
		"data":       map[string]any{"value": s.Value},
	}}
	switch s.Verb {
	case "POST":
		return maps.Create(ctx, body, metav1.CreateOptions{})
	case "PUT":
		return maps.Update(ctx, body, metav1.UpdateOptions{})
	case "DELETE":
		return nil, maps.Delete(ctx, s.Name, metav1.DeleteOptions{})
	default:
		return maps.Get(ctx, s.Name, metav1.GetOptions{})
	}
}

func send(maps dynamic.ResourceInterface, s step) answer {
	current := &exchange{step: s, answer: answer{Name: s.Name}}
	object, err := call(context.WithValue(context.Background(), exchangeKey{}, current), maps, s)
	if object != nil {
		current.answer.Value, _, err = unstructured.NestedString(object.Object, "data", "value")
	}
	var refusal *apierrors.StatusError
	if err != nil && !errors.As(err, &refusal) {
		return answer{Name: s.Name, Value: err.Error()}
	}
	return current.answer
}

func main() {
	if len(os.Args) != 4 {
		log.Fatal("arguments: SERVER AUTHORITY NAMESPACE")
	}
	maps := dynamic.NewForConfigOrDie(&rest.Config{
		Host:            os.Args[1],
		TLSClientConfig: rest.TLSClientConfig{CAFile: os.Args[2]},
		QPS:             -1,
		WrapTransport:   func(next http.RoundTripper) http.RoundTripper { return observer{next} },
	}).Resource(schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}).Namespace(os.Args[3])

	steps, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var printing sync.Mutex
	for {
		var next step
		if err := steps.Decode(&next); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		go func() {
			result := send(maps, next)
			printing.Lock()
			defer printing.Unlock()
			if err := answers.Encode(result); err != nil {
				log.Fatal(err)
			}
		}()
	}
}
