package org.nakhoda.node.dns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * The content of a response, apart from what it repeats of the query.
 *
 * @param flags of the header: some of {@link Flags#AA}, {@link Flags#TC} and {@link Flags#AD}
 * @param ttl in seconds; all records are sent with it, as by CoreDNS's {@code cache} plugin
 */
record Reply(
        int rcode, Set<Byte> flags, List<Record> answer, List<Record> authority, List<Record> additional, int ttl) {
    static final int MAX_TTL = 30;
    private static final int MIN_TTL = 5;
    private static final Set<Byte> AUTHORITATIVE = Set.of(Flags.AA);

    static Reply error(int rcode) {
        return new Reply(rcode, Set.of(), List.of(), List.of(), List.of(), 0);
    }

    static Reply authoritative(List<Record> answer, List<Record> additional) {
        return new Reply(Rcode.NOERROR, AUTHORITATIVE, answer, List.of(), additional, MAX_TTL);
    }

    static Reply negative(int rcode, Record soa) {
        return new Reply(rcode, AUTHORITATIVE, List.of(), List.of(soa), List.of(), MAX_TTL);
    }

    /** An upstream server's response. Its TTL is the least of its records', within {@code cache 30}'s bounds. */
    static Reply of(Message response) {
        List<Record> answer = response.getSection(Section.ANSWER);
        List<Record> authority = response.getSection(Section.AUTHORITY);
        List<Record> additional = response.getSection(Section.ADDITIONAL).stream()
                .filter(record -> record.getType() != Type.OPT)
                .toList();
        long least = Stream.of(answer, authority, additional)
                .flatMap(List::stream)
                .mapToLong(Record::getTTL)
                .min()
                .orElse(0);
        int rcode = response.getRcode();
        return new Reply(
                rcode,
                Stream.of(Flags.AA, Flags.TC, Flags.AD)
                        .filter(flag -> response.getHeader().getFlag(flag))
                        .collect(Collectors.toUnmodifiableSet()),
                answer,
                authority,
                additional,
                rcode == Rcode.NOERROR || rcode == Rcode.NXDOMAIN
                        ? (int) Math.max(MIN_TTL, Math.min(MAX_TTL, least))
                        : MIN_TTL);
    }

    Reply withTtl(int seconds) {
        return new Reply(rcode, flags, answer, authority, additional, seconds);
    }

    /** This reply, which ends with an alias, with the answer for the alias's target. */
    Reply followedBy(Reply target) {
        return target.answer.isEmpty()
                ? this
                : authoritative(
                                Stream.concat(answer.stream(), target.answer.stream())
                                        .toList(),
                                List.of())
                        .withTtl(Math.min(ttl, target.ttl));
    }

    /** CoreDNS's {@code loadbalance}: aliases come first, and addresses and mail exchangers last, in random order. */
    Reply shuffled() {
        return rcode != Rcode.NOERROR || (answer.size() < 2 && additional.size() < 2)
                ? this
                : new Reply(rcode, flags, shuffled(answer), authority, shuffled(additional), ttl);
    }

    private static List<Record> shuffled(List<Record> records) {
        List<Record> sorted = new ArrayList<>(records);
        sorted.sort(Comparator.comparingInt(Reply::rank));
        int fixed = (int) sorted.stream().filter(record -> rank(record) < 2).count();
        Collections.shuffle(sorted.subList(fixed, sorted.size()), ThreadLocalRandom.current());
        return sorted;
    }

    private static int rank(Record record) {
        return switch (record.getType()) {
            case Type.CNAME -> 0;
            case Type.A, Type.AAAA, Type.MX -> 2;
            default -> 1;
        };
    }
}
