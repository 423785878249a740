package org.nakhoda.node.firewall;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The desired content of an nftables table. A value; two of them make a {@link #changesFrom transaction}.
 *
 * @param name with its family, such as {@code inet filter}
 * @param chains by name
 * @param sets by name, verdict maps among them
 */
public record NftTable(String name, SortedMap<String, Chain> chains, SortedMap<String, Elements> sets) {
    /**
     * @param hook the declaration of a base chain, which must stay as it is; empty if other chains lead here
     * @param rules in their order
     */
    public record Chain(String hook, List<String> rules) {
        public Chain {
            rules = List.copyOf(rules);
        }

        public static Chain of(List<String> rules) {
            return new Chain("", rules);
        }
    }

    /**
     * A set or a map.
     *
     * @param type of its keys and, for a map, its values; another type needs another name
     * @param entries values by key, whose {@code toString} is nftables syntax; the values of a set are empty
     */
    public record Elements(String type, SortedMap<?, String> entries) {
        public static <K extends Comparable<K>> Elements set(String type, Collection<K> keys) {
            SortedMap<K, String> entries = new TreeMap<>();
            keys.forEach(key -> entries.put(key, ""));
            return new Elements(type, entries);
        }

        /** @param ranges must not overlap, and must not change while the set keeps its name */
        public static Elements intervals(String type, Collection<String> ranges) {
            return set(type + "; flags interval", ranges);
        }

        /** By key, the verdicts to follow. */
        public static Elements verdicts(String keyType, SortedMap<String, String> verdicts) {
            return new Elements(keyType + " : verdict", verdicts);
        }

        private String keyword() {
            return type.contains(" : ") ? "map" : "set";
        }
    }

    public static NftTable empty(String name) {
        return new NftTable(name, new TreeMap<>(), new TreeMap<>());
    }

    /** A script that takes the table away, whether there is one or not. */
    public static String removal(String name) {
        // adding before deleting makes the deletion succeed where there is none
        return "add table " + name + "\ndelete table " + name + "\n";
    }

    /** A script that replaces the whole table, whatever it holds, in one transaction. */
    public String replacement() {
        return removal(name) + "add table " + name + "\n" + changesFrom(empty(name));
    }

    /**
     * A script that brings a table that holds {@code before} to this state in one transaction; empty if nothing changes.
     * References are added after what they refer to and deleted before it.
     */
    public String changesFrom(NftTable before) {
        List<String> script = new ArrayList<>();
        sets.forEach((set, elements) -> {
            if (!before.sets.containsKey(set)) {
                script.add("add " + elements.keyword() + " " + name + " " + set + " { type " + elements.type + "; }");
            }
        });
        chains.forEach((chain, content) -> {
            if (!before.chains.containsKey(chain)) {
                String hook = content.hook.isEmpty() ? "" : " { " + content.hook + " }";
                script.add("add chain " + name + " " + chain + hook);
            }
        });
        before.sets.forEach((set, old) -> removeElements(script, set, old));
        chains.forEach((chain, content) -> writeRules(script, chain, content, before.chains.get(chain)));
        sets.forEach((set, elements) -> addElements(script, set, elements, before.sets.get(set)));
        List<String> gone = before.chains.keySet().stream()
                .filter(chain -> !chains.containsKey(chain))
                .toList();
        gone.forEach(chain -> script.add("flush chain " + name + " " + chain));
        gone.forEach(chain -> script.add("delete chain " + name + " " + chain));
        before.sets.forEach((set, old) -> {
            if (!sets.containsKey(set)) {
                script.add("delete " + old.keyword() + " " + name + " " + set);
            }
        });
        return script.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private void writeRules(List<String> script, String chain, Chain content, Chain old) {
        if (old != null && old.rules.equals(content.rules)) {
            return;
        }
        if (old != null) {
            script.add("flush chain " + name + " " + chain);
        }
        content.rules.forEach(rule -> script.add("add rule " + name + " " + chain + " " + rule));
    }

    private void removeElements(List<String> script, String set, Elements old) {
        if (!sets.containsKey(set) && old.keyword().equals("set")) {
            return; // deleted as a whole; only a map holds references to chains
        }
        Map<?, String> now = sets.containsKey(set) ? sets.get(set).entries : Map.of();
        String keys = old.entries.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(now.get(entry.getKey())))
                .map(entry -> entry.getKey().toString())
                .collect(Collectors.joining(", "));
        if (!keys.isEmpty()) {
            script.add("delete element " + name + " " + set + " { " + keys + " }");
        }
    }

    private void addElements(List<String> script, String set, Elements elements, Elements old) {
        Map<?, String> there = old == null ? Map.of() : old.entries;
        String added = elements.entries.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(there.get(entry.getKey())))
                .map(entry -> entry.getKey() + (entry.getValue().isEmpty() ? "" : " : " + entry.getValue()))
                .collect(Collectors.joining(", "));
        if (!added.isEmpty()) {
            script.add("add element " + name + " " + set + " { " + added + " }");
        }
    }
}
