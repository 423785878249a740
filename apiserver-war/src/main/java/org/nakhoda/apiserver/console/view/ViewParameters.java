package org.nakhoda.apiserver.console.view;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiRequest;

/** The parameters of a request for a view. What cannot be read is refused as BAD_REQUEST, by its name. */
record ViewParameters(ApiRequest request) {
    private static final int LONGEST = 1000;

    /** Empty if it is absent. */
    String text(String name) {
        String value = request.parameter(name).orElse("");
        if (value.length() > LONGEST) {
            throw ApiException.badRequest(name + ": may be at most " + LONGEST + " characters long");
        }
        return value;
    }

    String required(String name, String example) {
        String value = text(name);
        if (value.isEmpty()) {
            throw ApiException.badRequest(name + ": is required, such as " + name + "=" + example);
        }
        return value;
    }

    /** What becomes a segment of a path. */
    String segment(String name) {
        String value = text(name);
        if (value.contains("/") || value.contains("%") || value.equals(".") || value.equals("..")) {
            throw invalid(name, "a name, without \"/\" and \"%\"");
        }
        return value;
    }

    int number(String name, int absent, int least, int most) {
        String value = text(name);
        if (value.isEmpty()) {
            return absent;
        }
        long number = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
        if (number < least || number > most) {
            throw invalid(name, "an integer from " + least + " to " + most);
        }
        return (int) number;
    }

    /** In lower case. */
    List<String> words(String name) {
        return Arrays.stream(text(name).toLowerCase(Locale.ROOT).split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    GroupResource resource() {
        required("resource", "pods");
        return new GroupResource(segment("group"), segment("resource"));
    }

    String version() {
        required("version", "v1");
        return segment("version");
    }

    /** Empty unless the objects are in the store. */
    Optional<ResourceType> storedKind(Catalogue catalogue) {
        GroupResource resource = resource();
        return catalogue
                .byResource(resource.group(), version(), resource.resource())
                .filter(WellKnownKinds::isStored);
    }

    ApiException invalid(String name, String expected) {
        return ApiException.badRequest(name + ": \"" + text(name) + "\" is not valid: must be " + expected);
    }
}
