package org.nakhoda.config.encryption;

import java.util.Optional;
import java.util.regex.Pattern;

/** What an entry covers: {@code secrets}, {@code deployments.apps}, {@code *.apps}, {@code *.} or {@code *.*}. */
record ResourcePattern(String resource, String group) {
    private static final String ANY = "*";
    private static final Pattern FORM = Pattern.compile("\\*\\.\\*|\\*\\.[a-z0-9.-]*|[a-z0-9-]+(\\.[a-z0-9.-]*)?");

    /** Empty if it has none of these forms. */
    static Optional<ResourcePattern> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        String[] parts = text.split("\\.", 2);
        return Optional.of(new ResourcePattern(parts[0], parts.length == 2 ? parts[1] : ""));
    }

    boolean wildcard() {
        return resource.equals(ANY);
    }

    boolean covers(String otherResource, String otherGroup) {
        return (wildcard() || resource.equals(otherResource)) && (group.equals(ANY) || group.equals(otherGroup));
    }

    @Override
    public String toString() {
        return group.isEmpty() && !wildcard() ? resource : resource + "." + group;
    }
}
