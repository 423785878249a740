package main

import (
	"log"
	"reflect"
	"strings"
)

// Structs whose JSON is not an object of their fields.
var specialMessages = map[string]string{
	"Time": "time", "MicroTime": "micro-time", "Quantity": "quantity", "IntOrString": "int-or-string",
	"FieldsV1": "json", "RawExtension": "json", "JSON": "json",
	"JSONSchemaPropsOrBool": "schema-or-bool", "JSONSchemaPropsOrArray": "schema-or-array",
	"JSONSchemaPropsOrStringArray": "schema-or-strings",
}

var scalarMessages = map[reflect.Kind]string{
	reflect.String: "string", reflect.Bool: "bool", reflect.Int32: "int32", reflect.Int64: "int64", reflect.Float64: "double",
}

// The messages that the roots use, in the notation that MessageDescriptors documents.
func messages(roots []reflect.Type) table {
	written := table{}
	for _, root := range roots {
		defineMessage(root, written)
	}
	return written
}

func defineMessage(t reflect.Type, written table) string {
	name := strings.NewReplacer("/", ".", "-", "_").Replace(t.PkgPath()) + "." + t.Name()
	if written[name] == nil {
		written[name] = map[string]string{}
		for _, f := range fieldsOf(t) {
			// wire type, number, and options; TypeMeta has none, because it is in the envelope
			if tag := strings.Split(f.Tag.Get("protobuf"), ","); len(tag) > 1 {
				jsonName := f.jsonName
				if f.isInline() {
					jsonName = f.Name
				}
				written[name][tag[1]] = jsonName + " " + fieldNotation(f, written)
			}
		}
	}
	return name
}

func fieldNotation(f field, written table) string {
	t := withoutPointer(f.Type)
	switch {
	case t.Kind() == reflect.Map:
		return "{}" + wireType(t.Elem(), written)
	case t.Kind() == reflect.Slice && !isBytes(t) && !isMessage(t):
		return "[]" + wireType(t.Elem(), written)
	case f.isInline():
		return "^" + wireType(t, written)
	}
	marks := ""
	if !f.isPointer() {
		marks = "+"
	}
	if !isMessage(t) && (f.isPointer() || f.isAlwaysEncoded()) {
		marks += "!"
	}
	return marks + wireType(t, written)
}

func wireType(t reflect.Type, written table) string {
	t = withoutPointer(t)
	switch {
	case isBytes(t):
		return "bytes"
	case t.Kind() == reflect.Slice && isMessage(t):
		return "strings"
	case t.Kind() == reflect.Struct && specialMessages[t.Name()] != "":
		return specialMessages[t.Name()]
	case t.Kind() == reflect.Struct:
		return "#" + defineMessage(t, written)
	case scalarMessages[t.Kind()] == "":
		log.Fatalf("no protobuf notation for %v", t)
	}
	return scalarMessages[t.Kind()]
}

// Besides structs, some named lists of strings are messages, such as Verbs and ExtraValue.
func isMessage(t reflect.Type) bool {
	_, marshals := reflect.PointerTo(t).MethodByName("Marshal")
	return marshals
}
