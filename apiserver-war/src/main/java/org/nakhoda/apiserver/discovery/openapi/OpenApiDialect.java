package org.nakhoda.apiserver.discovery.openapi;

/** What differs between the two versions of OpenAPI in a schema. */
enum OpenApiDialect {
    V2("#/definitions/"),
    V3("#/components/schemas/");

    private final String prefix;

    OpenApiDialect(String prefix) {
        this.prefix = prefix;
    }

    String reference(String name) {
        return prefix + name;
    }
}
