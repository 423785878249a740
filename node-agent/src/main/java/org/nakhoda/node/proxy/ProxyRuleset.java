package org.nakhoda.node.proxy;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;

import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.node.firewall.NftTable;
import org.nakhoda.node.firewall.NftTableFingerprint;

/**
 * The desired content of the proxy's table for one IP family, by owner. A change costs what its owners have, however many others there are.
 * Where two owners want the same element, such as two services one external address, the first by name has it until it lets go. Scripts are
 * for {@code nft -f}: one transaction each. Not thread-safe.
 *
 * <p>Chains that nobody wants any more are emptied, not deleted: until Linux 6.2 the kernel takes a chain for referenced for a
 * moment after the last reference is gone. {@link #deletion} takes them away later.
 */
final class ProxyRuleset {
    static final String NAME = "nakhoda";

    /** How the names of sets begin that remember clients; these outlive the agent. */
    static final String AFFINITY = "aff-";

    private static final String STAMP_OWNER = "stamp";
    private static final Collector<CharSequence, ?, String> LIST = Collectors.joining(", ");

    private final String table;
    private final Map<String, NftRulesOfOwner> parts = new HashMap<>();
    private final Map<NftRulesOfOwner.Element, TreeMap<String, String>> claims = new HashMap<>();

    /** The sum of all owners' hashes, which does not depend on the order of changes. */
    private long content;

    /** Emptied chains. */
    private final Set<String> retired = new TreeSet<>();

    /**
     * What the kernel's table holds already.
     *
     * @param chains all but {@code baseChains}
     * @param containers {@code set} or {@code map} by name
     */
    record KernelState(Set<String> baseChains, Set<String> chains, Map<String, String> containers) {
        private static final Pattern NAMED =
                Pattern.compile("^\t(chain|set|map) (\\S+) \\{\\n(\t\ttype \\w+ hook )?", Pattern.MULTILINE);

        /** Reads what {@code nft list table} prints. */
        static KernelState of(String listing) {
            KernelState present = new KernelState(new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
            NAMED.matcher(listing).results().forEach(found -> {
                if (!found.group(1).equals("chain")) {
                    present.containers.put(found.group(2), found.group(1));
                } else {
                    (found.group(3) == null ? present.chains : present.baseChains).add(found.group(2));
                }
            });
            return present;
        }
    }

    ProxyRuleset(Family family) {
        this.table = table(family);
    }

    static String table(Family family) {
        return ProxyNodeConfig.keyword(family) + " " + NAME;
    }

    /** Gives owners their new rules; {@link NftRulesOfOwner#NONE} for one that is gone. Returns what that changes, or an empty script. */
    String change(Map<String, NftRulesOfOwner> changes) {
        Script script = new Script();
        Map<NftRulesOfOwner.Element, String> before = new TreeMap<>();
        changes.forEach((owner, after) -> {
            NftRulesOfOwner old = parts.getOrDefault(owner, NftRulesOfOwner.NONE);
            if (!old.equals(after)) {
                script.change(old, after);
                content += owner.equals(STAMP_OWNER) ? 0 : hash(owner, after) - hash(owner, old);
                claim(owner, old, after, before);
            }
            if (after.equals(NftRulesOfOwner.NONE)) {
                parts.remove(owner);
            } else {
                parts.put(owner, after);
            }
        });
        before.entrySet().removeIf(was -> Objects.equals(was.getValue(), value(was.getKey())));
        Map<NftRulesOfOwner.Element, String> now = new TreeMap<>();
        before.keySet().stream()
                .filter(element -> value(element) != null)
                .forEach(element -> now.put(element, value(element)));
        before.values().removeIf(Objects::isNull);
        script.elements(before.keySet(), now);
        return script.toString();
    }

    private static long hash(String owner, NftRulesOfOwner rules) {
        return rules.equals(NftRulesOfOwner.NONE) ? 0 : (owner.hashCode() | 1L) * rules.hashCode();
    }

    /** Of what the table shall hold now. */
    NftTableFingerprint stamp() {
        return new NftTableFingerprint(content);
    }

    /** Gives the table its {@link #stamp}. Returns what that changes, or an empty script. */
    String restamp() {
        String type = "type " + NftTableFingerprint.SET_TYPE + ";";
        return change(Map.of(
                STAMP_OWNER,
                new NftRulesOfOwner.Builder()
                        .set(stamp().setName(), type)
                        .set(NftTableFingerprint.ANCHOR, type)
                        .chain(NftTableFingerprint.ANCHOR, NftTableFingerprint.ANCHOR_RULE)
                        .build()));
    }

    /** @param before gets each touched element's value of before, null if there was none */
    private void claim(
            String owner, NftRulesOfOwner old, NftRulesOfOwner after, Map<NftRulesOfOwner.Element, String> before) {
        Set<NftRulesOfOwner.Element> touched = new TreeSet<>(old.elements().keySet());
        touched.addAll(after.elements().keySet());
        for (NftRulesOfOwner.Element element : touched) {
            if (!before.containsKey(element)) {
                before.put(element, value(element));
            }
            TreeMap<String, String> claimants = claims.computeIfAbsent(element, e -> new TreeMap<>());
            claimants.remove(owner);
            if (after.elements().containsKey(element)) {
                claimants.put(owner, after.elements().get(element));
            }
            if (claimants.isEmpty()) {
                claims.remove(element);
            }
        }
    }

    private String value(NftRulesOfOwner.Element element) {
        TreeMap<String, String> claimants = claims.get(element);
        return claimants == null ? null : claimants.firstEntry().getValue();
    }

    /** A script after which the table holds all of this and nothing else, but for emptied chains; clients stay known. */
    String whole(KernelState present) {
        Set<String> wanted = new HashSet<>();
        parts.values().forEach(part -> {
            wanted.addAll(part.chains().keySet());
            wanted.addAll(part.containers().keySet());
        });
        StringBuilder clean = new StringBuilder("add table " + table + "\nflush table " + table + "\n");
        present.baseChains().forEach(chain -> clean.append("delete chain " + table + " " + chain + "\n"));
        present.containers().forEach((name, kind) -> {
            if (!wanted.contains(name)) {
                clean.append("delete " + kind + " " + table + " " + name + "\n");
            } else if (!name.startsWith(AFFINITY)) {
                clean.append("flush " + kind + " " + table + " " + name + "\n");
            }
        });
        String script = clean + all();
        retired.clear();
        present.chains().stream().filter(chain -> !wanted.contains(chain)).forEach(retired::add);
        return script;
    }

    /** A script that makes the table anew, whatever there is. */
    String anew() {
        retired.clear();
        return emptyTable() + all();
    }

    /** Writes a script with the effect of {@link #anew}, one owner at a time, so that it is never in the heap as a whole. */
    void writeTo(Writer out) throws IOException {
        out.write(emptyTable());
        for (NftRulesOfOwner part : parts.values()) {
            Script script = new Script();
            script.change(NftRulesOfOwner.NONE, part);
            out.write(script.toString());
        }
        for (Map.Entry<String, NftRulesOfOwner> part : parts.entrySet()) {
            Map<NftRulesOfOwner.Element, String> won =
                    new TreeMap<>(part.getValue().elements());
            won.keySet().removeIf(element -> !claims.get(element).firstKey().equals(part.getKey()));
            Script script = new Script();
            script.elements(Set.of(), won);
            out.write(script.toString());
        }
    }

    private String emptyTable() {
        return NftTable.removal(table) + "add table " + table + "\n";
    }

    private String all() {
        Script script = new Script();
        parts.values().forEach(part -> script.change(NftRulesOfOwner.NONE, part));
        Map<NftRulesOfOwner.Element, String> elements = new TreeMap<>();
        claims.keySet().forEach(element -> elements.put(element, value(element)));
        script.elements(Set.of(), elements);
        return script.toString();
    }

    /** A script that deletes what has been emptied before; empty if that is nothing. */
    String deletion() {
        String script = retired.stream()
                .map(chain -> "delete chain " + table + " " + chain + "\n")
                .collect(Collectors.joining());
        retired.clear();
        return script;
    }

    /** Collects statements so that what is referred to is there first. */
    private final class Script {
        private final StringBuilder made = new StringBuilder();
        private final StringBuilder filled = new StringBuilder();
        private final StringBuilder dropped = new StringBuilder();
        private final StringBuilder added = new StringBuilder();

        void change(NftRulesOfOwner before, NftRulesOfOwner after) {
            after.containers().forEach((name, container) -> {
                if (!container.equals(before.containers().get(name))) {
                    made.append("add " + container.kind() + " " + table + " " + name + " { " + container.declaration()
                            + " }\n");
                }
            });
            after.chains().forEach((name, rules) -> {
                boolean known = before.chains().containsKey(name);
                if (!known) {
                    retired.remove(name);
                    made.append("add chain " + table + " " + name + (isHook(rules) ? " { " + rules.get(0) + " }" : "")
                            + "\n");
                }
                if (!rules.equals(before.chains().get(name))) {
                    filled.append(known ? "flush chain " + table + " " + name + "\n" : "");
                    rules.stream()
                            .skip(isHook(rules) ? 1 : 0)
                            .forEach(rule -> filled.append("add rule " + table + " " + name + " " + rule + "\n"));
                }
            });
            before.chains().keySet().stream()
                    .filter(name -> !after.chains().containsKey(name))
                    .forEach(name -> {
                        retired.add(name);
                        filled.append("flush chain " + table + " " + name + "\n");
                    });
            before.containers().forEach((name, container) -> {
                if (!after.containers().containsKey(name)) {
                    dropped.append("delete " + container.kind() + " " + table + " " + name + "\n");
                }
            });
        }

        void elements(Set<NftRulesOfOwner.Element> gone, Map<NftRulesOfOwner.Element, String> present) {
            gone.stream()
                    .collect(groupingBy(
                            NftRulesOfOwner.Element::container,
                            TreeMap::new,
                            mapping(NftRulesOfOwner.Element::key, LIST)))
                    .forEach((container, keys) ->
                            added.append("delete element " + table + " " + container + " { " + keys + " }\n"));
            present.entrySet().stream()
                    .collect(groupingBy(e -> e.getKey().container(), TreeMap::new, mapping(Script::element, LIST)))
                    .forEach((container, elements) ->
                            added.append("add element " + table + " " + container + " { " + elements + " }\n"));
        }

        private static String element(Map.Entry<NftRulesOfOwner.Element, String> entry) {
            return entry.getKey().key() + (entry.getValue().isEmpty() ? "" : " : " + entry.getValue());
        }

        private static boolean isHook(List<String> rules) {
            return rules.get(0).startsWith("type ");
        }

        @Override
        public String toString() {
            return made.toString() + filled + added + dropped;
        }
    }
}
