package org.nakhoda.it.comparison;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.protobuf.ProtobufDecoder;

/** What is asked about objects without changing any. */
final class ReadRequests {
    private static final String META = ";g=meta.k8s.io;v=v1";
    /** Others may be there, too. */
    private static final String MINE = "?labelSelector=l%3Dv";

    private ReadRequests() {}

    static List<ComparisonRequest> of(Sample sample) {
        List<ComparisonRequest> questions = new ArrayList<>();
        for (String type : List.of(
                ComparisonRequest.JSON,
                "application/yaml",
                ProtobufDecoder.MEDIA_TYPE,
                "application/json;as=Table" + META,
                "application/json;as=PartialObjectMetadata" + META,
                "application/json;as=Other" + META,
                "text/html")) {
            questions.add(sample.about("read", "", type, "GET", "").accepting(type));
        }
        for (String type : List.of(
                ComparisonRequest.JSON,
                "application/json;as=Table" + META,
                "application/json;as=PartialObjectMetadataList" + META)) {
            questions.add(sample.toAll("list", "", type, "GET", MINE).accepting(type));
        }
        for (String query : List.of(
                "limit=1",
                "limit=-1",
                "limit=x",
                "continue=x",
                "resourceVersion=0",
                "resourceVersion=x",
                "resourceVersionMatch=Exact",
                "resourceVersion=0&resourceVersionMatch=Exact",
                "timeoutSeconds=x",
                "sendInitialEvents=true")) {
            questions.add(sample.toAll("list", "", query, "GET", MINE + "&" + query));
        }
        List<String> fields = new ArrayList<>(sample.type().selectableFields().keySet());
        fields.addAll(List.of("metadata.name", "metadata.namespace", "spec.bogus"));
        for (String field : fields) {
            for (String selector : List.of(field + "=x", field + "!=x", field + "=", field)) {
                questions.add(sample.toAll(
                        "list", "fieldSelector", selector, "GET", MINE + "&fieldSelector=" + encode(selector)));
            }
        }
        if (sample.type().kind().equals("ConfigMap")) {
            for (String selector : List.of(
                    "l=v",
                    "l==v",
                    "l in (v,w)",
                    "l notin (v)",
                    "l!=v,x!=y",
                    "!x,l",
                    "l>1",
                    "l=v,",
                    "=v",
                    "l in v",
                    "a b",
                    "l=v!",
                    "l in ()",
                    "l in (v",
                    "l,,l",
                    " l = v ")) {
                questions.add(sample.toAll(
                        "list",
                        "labelSelector",
                        selector,
                        "GET",
                        "?labelSelector=" + encode(selector) + "&fieldSelector=metadata.name%3D" + sample.name()));
            }
        }
        return questions;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
