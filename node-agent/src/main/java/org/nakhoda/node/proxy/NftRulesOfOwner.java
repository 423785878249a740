package org.nakhoda.node.proxy;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rules that one owner (a Service, a pod, the node itself) has in the proxy's table. A value: two of them tell what has changed.
 *
 * @param chains rules by chain, whose names are the owner's alone; a base chain has its hook as the first line
 * @param containers sets and maps by name, the owner's alone, too
 * @param elements of sets and maps, which several owners may want; the value is empty in a set
 */
record NftRulesOfOwner(
        SortedMap<String, List<String>> chains,
        SortedMap<String, Container> containers,
        SortedMap<Element, String> elements) {

    static final NftRulesOfOwner NONE = new Builder().build();

    /** @param kind {@code set} or {@code map} */
    record Container(String kind, String declaration) {}

    record Element(String container, String key) implements Comparable<Element> {
        @Override
        public int compareTo(Element other) {
            int byContainer = container.compareTo(other.container);
            return byContainer != 0 ? byContainer : key.compareTo(other.key);
        }
    }

    static final class Builder {
        private final SortedMap<String, List<String>> chains = new TreeMap<>();
        private final SortedMap<String, Container> containers = new TreeMap<>();
        private final SortedMap<Element, String> elements = new TreeMap<>();

        Builder chain(String name, List<String> rules) {
            chains.put(name, List.copyOf(rules));
            return this;
        }

        Builder chain(String name, String... rules) {
            return chain(name, List.of(rules));
        }

        Builder set(String name, String declaration) {
            containers.put(name, new Container("set", declaration));
            return this;
        }

        Builder map(String name, String declaration) {
            containers.put(name, new Container("map", declaration));
            return this;
        }

        Builder element(String container, String key, String value) {
            elements.put(new Element(container, key), value);
            return this;
        }

        Builder element(String set, String key) {
            return element(set, key, "");
        }

        NftRulesOfOwner build() {
            return new NftRulesOfOwner(
                    Collections.unmodifiableSortedMap(chains),
                    Collections.unmodifiableSortedMap(containers),
                    Collections.unmodifiableSortedMap(elements));
        }
    }
}
