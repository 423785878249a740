package main

import (
	"fmt"
	"log"
	"reflect"
	"regexp"
	"strings"

	"k8s.io/kube-openapi/pkg/common"
	"k8s.io/kube-openapi/pkg/util"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"k8s.io/kubernetes/pkg/generated/openapi"
)

// Structs whose JSON is not an object of their fields.
var specialSchemas = map[string]string{
	"Time": "date-time", "MicroTime": "micro-time", "Quantity": "quantity", "IntOrString": "int-or-string",
	"FieldsV1": "any", "RawExtension": "any", "JSON": "any",
	"JSONSchemaPropsOrBool": "any", "JSONSchemaPropsOrArray": "any", "JSONSchemaPropsOrStringArray": "any",
	"CustomResourceSubresourceStatus": "{}any",
}

var scalarSchemas = map[reflect.Kind]string{
	reflect.String: "string", reflect.Bool: "boolean", reflect.Int32: "int32", reflect.Int64: "int64", reflect.Float64: "double",
}

var mayBeZero = regexp.MustCompile(`^(\[]|\{}|(string|boolean|int32|int64|double|byte)$)`)

var mergeExtensions = []string{"list-type", "list-map-keys", "map-type", "patch-strategy", "patch-merge-key"}

type schemaWriter struct {
	published map[string]common.OpenAPIDefinition
	written   table
}

// The definitions that the roots use, in the notation that BuiltinSchemas documents.
func schemas(roots []reflect.Type) table {
	w := schemaWriter{openapi.GetOpenAPIDefinitions(spec.MustCreateRef), table{}}
	for _, root := range roots {
		w.define(root)
	}
	return w.written
}

func (w schemaWriter) define(t reflect.Type) string {
	name := util.GetCanonicalTypeName(reflect.New(t).Interface())
	if w.written[name] == nil {
		definition, found := w.published[name]
		if !found {
			log.Fatalf("Kubernetes publishes no definition %s", name)
		}
		w.written[name] = map[string]string{}
		if mapType, found := definition.Schema.Extensions.GetString("x-kubernetes-map-type"); found {
			w.written[name][""] = mapType
		}
		w.addFields(t, definition.Schema, w.written[name])
	}
	return name
}

func (w schemaWriter) addFields(t reflect.Type, owner spec.Schema, fields map[string]string) {
	for _, f := range fieldsOf(t) {
		if f.isInline() {
			w.addFields(f.Type, owner, fields)
			continue
		}
		notation := w.notation(f.Type)
		if f.isAlwaysEncoded() {
			notation = "+" + notation
		} else if !f.isPointer() && mayBeZero.MatchString(notation) {
			notation = "?" + notation
		}
		for _, required := range owner.Required {
			if required == f.jsonName {
				notation = "!" + notation
			}
		}
		fields[f.jsonName] = notation + attributes(f, owner.Properties[f.jsonName])
	}
}

func (w schemaWriter) notation(t reflect.Type) string {
	t = withoutPointer(t)
	switch {
	case isBytes(t):
		return "byte"
	case t.Kind() == reflect.Slice:
		return "[]" + w.notation(t.Elem())
	case t.Kind() == reflect.Map:
		return "{}" + w.notation(t.Elem())
	case t.Kind() == reflect.Struct && specialSchemas[t.Name()] != "":
		return specialSchemas[t.Name()]
	case t.Kind() == reflect.Struct:
		return "#" + w.define(t)
	case scalarSchemas[t.Kind()] == "":
		log.Fatalf("no schema notation for %v", t)
	}
	return scalarSchemas[t.Kind()]
}

func attributes(f field, schema spec.Schema) string {
	var text strings.Builder
	for _, name := range mergeExtensions {
		if value, found := schema.Extensions["x-kubernetes-"+name]; found {
			fmt.Fprintf(&text, ";%s=%s", name, commaSeparated(value))
		}
	}
	// OpenAPI also gives every field that is always encoded its zero as a default
	if value, isString := schema.Default.(string); isString && (value != "" || !f.isAlwaysEncoded()) {
		fmt.Fprintf(&text, ";default=%s", value)
	}
	if schema.Items != nil && schema.Items.Schema != nil {
		schema = *schema.Items.Schema
	} else if schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil {
		schema = *schema.AdditionalProperties.Schema
	}
	if len(schema.Enum) > 0 {
		fmt.Fprintf(&text, ";enum=%s", commaSeparated(schema.Enum))
	}
	return text.String()
}

func commaSeparated(value any) string {
	values, isList := value.([]any)
	if !isList {
		values = []any{value}
	}
	words := make([]string, len(values))
	for i, value := range values {
		words[i] = fmt.Sprint(value)
		if strings.Contains(words[i], ";") || isList && strings.Contains(words[i], ",") {
			log.Fatalf("the notation cannot hold the value %q", words[i])
		}
	}
	return strings.Join(words, ",")
}
