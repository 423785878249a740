package org.nakhoda.node.image;

import java.util.Locale;

/** Parts of an image's name. */
public final class ImageReferences {
    private static final String DEFAULT_REGISTRY = "docker.io";

    /** More than the longest host, path, tag and digest together. */
    private static final int MAX_LENGTH = 1024;

    private ImageReferences() {}

    /** The host (and port) of the registry: the first part of the name if it looks like a host. */
    static String registry(String image) {
        int slash = image.indexOf('/');
        if (slash > 0) {
            String first = image.substring(0, slash);
            if (first.contains(".") || first.contains(":") || first.equals("localhost")) {
                return first.equals("index." + DEFAULT_REGISTRY) ? DEFAULT_REGISTRY : first;
            }
        }
        return DEFAULT_REGISTRY;
    }

    /** The name without tag and digest, with its registry. */
    static String repository(String image) {
        String name = image.split("@", 2)[0];
        int colon = name.lastIndexOf(':');
        if (colon > name.lastIndexOf('/')) {
            name = name.substring(0, colon);
        }
        if (!registry(image).equals(DEFAULT_REGISTRY)) {
            return name;
        }
        name = name.replaceFirst("^(index\\.)?docker\\.io/", "");
        return DEFAULT_REGISTRY + "/" + (name.contains("/") ? name : "library/" + name);
    }

    /** As runtimes list it: with its registry, and with its digest or else its tag. */
    static String whole(String image) {
        int at = image.indexOf('@');
        int colon = image.lastIndexOf(':');
        return repository(image)
                + (at >= 0 ? image.substring(at) : colon > image.lastIndexOf('/') ? image.substring(colon) : ":latest");
    }

    /** Upper case is for hosts and tags only. */
    static boolean isName(String image) {
        String path = repository(image).substring(registry(image).length());
        return !image.isEmpty()
                && image.length() <= MAX_LENGTH
                && image.chars().noneMatch(c -> Character.isWhitespace(c) || c < ' ')
                && path.equals(path.toLowerCase(Locale.ROOT));
    }

    /** The policy that holds if a container has none: names that may move are asked for each time. */
    static String defaultPolicy(String image) {
        if (image.contains("@")) {
            return "IfNotPresent";
        }
        int colon = image.lastIndexOf(':');
        String tag = colon > image.lastIndexOf('/') ? image.substring(colon + 1) : "latest";
        return tag.equals("latest") ? "Always" : "IfNotPresent";
    }
}
