package org.nakhoda.node.dns;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DNSOutput;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.MXRecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;

/**
 * Writes a response. One that is too long keeps the records that fit, as CoreDNS's does: dnsjava's own encoder would drop the whole
 * record set, and leave a resolver that does not retry over TCP without any address.
 */
final class ReplyEncoder {
    /** What fits into one packet on nearly every path. */
    private static final int UDP_SIZE = 1232;

    private static final int OPT_BYTES = 11;
    private static final int MAX_POINTER = 0x3fff;
    private static final int COUNTS_OFFSET = 4;

    private final DNSOutput out = new DNSOutput(128);
    private final Map<Name, Integer> offsets = new HashMap<>();

    private ReplyEncoder() {}

    /** @param limit in bytes */
    static byte[] encode(Message query, Reply reply, int limit) {
        return new ReplyEncoder().write(query, reply, limit);
    }

    private byte[] write(Message query, Reply reply, int limit) {
        OPTRecord options = query.getOPT();
        boolean dnssec = options != null && (options.getFlags() & ExtendedFlags.DO) != 0;
        out.writeByteArray(new byte[Header.LENGTH]);
        Record question = query.getQuestion();
        if (question != null) {
            name(question.getName(), true);
            out.writeU16(question.getType());
            out.writeU16(question.getDClass());
        }
        int room = options == null ? limit : limit - OPT_BYTES;
        int[] counts = {question == null ? 0 : 1, 0, 0, 0};
        List<List<Record>> sections = List.of(List.of(), reply.answer(), reply.authority(), reply.additional());
        boolean truncated = false;
        for (int section = Section.ANSWER; section <= Section.ADDITIONAL && !truncated; section++) {
            counts[section] = records(sections.get(section), reply.ttl(), room);
            truncated = counts[section] < sections.get(section).size();
        }
        if (options != null) {
            out.writeByteArray(new OPTRecord(UDP_SIZE, reply.rcode() >> 4, 0, dnssec ? ExtendedFlags.DO : 0)
                    .toWire(Section.ADDITIONAL));
            counts[Section.ADDITIONAL]++;
        }
        for (int section = 0; section < counts.length; section++) {
            out.writeU16At(counts[section], COUNTS_OFFSET + 2 * section);
        }
        byte[] bytes = out.toByteArray();
        System.arraycopy(header(query.getHeader(), reply, truncated, dnssec).toWire(), 0, bytes, 0, COUNTS_OFFSET);
        return bytes;
    }

    private static Header header(Header query, Reply reply, boolean truncated, boolean dnssec) {
        Header header = new Header(query.getID());
        header.setOpcode(query.getOpcode());
        header.setRcode(reply.rcode() & 15);
        header.setFlag(Flags.QR);
        header.setFlag(Flags.RA);
        reply.flags().forEach(flag -> header.setFlag(flag));
        if (truncated) {
            header.setFlag(Flags.TC);
        }
        if (query.getFlag(Flags.RD)) {
            header.setFlag(Flags.RD);
        }
        if (query.getFlag(Flags.CD)) {
            header.setFlag(Flags.CD);
        }
        if (!dnssec && !query.getFlag(Flags.AD)) {
            header.unsetFlag(Flags.AD); // RFC 6840, 5.8
        }
        return header;
    }

    /** @return how many fitted */
    private int records(List<Record> records, int ttl, int room) {
        int written = 0;
        for (Record record : records) {
            int start = out.current();
            record(record, ttl);
            if (out.current() > room) {
                out.jump(start);
                break;
            }
            written++;
        }
        return written;
    }

    private void record(Record record, int ttl) {
        name(record.getName(), true);
        out.writeU16(record.getType());
        out.writeU16(record.getDClass());
        out.writeU32(ttl);
        int lengthAt = out.current();
        out.writeU16(0);
        if (record instanceof CNAMERecord alias) {
            name(alias.getTarget(), true);
        } else if (record instanceof PTRRecord pointer) {
            name(pointer.getTarget(), true);
        } else if (record instanceof NSRecord server) {
            name(server.getTarget(), true);
        } else if (record instanceof MXRecord exchanger) {
            out.writeU16(exchanger.getPriority());
            name(exchanger.getTarget(), true);
        } else if (record instanceof SRVRecord service) {
            out.writeU16(service.getPriority());
            out.writeU16(service.getWeight());
            out.writeU16(service.getPort());
            name(service.getTarget(), false); // RFC 2782
        } else {
            out.writeByteArray(record.rdataToWireCanonical());
        }
        out.writeU16At(out.current() - lengthAt - 2, lengthAt);
    }

    /** Later names may point to this one, even if it is not compressed itself. */
    private void name(Name name, boolean compressed) {
        for (int i = 0; i < name.labels() - 1; i++) {
            Name suffix = i == 0 ? name : new Name(name, i);
            Integer earlier = offsets.get(suffix);
            if (earlier != null && compressed) {
                out.writeU16(0xc000 | earlier);
                return;
            }
            if (earlier == null && out.current() <= MAX_POINTER) {
                offsets.put(suffix, out.current());
            }
            out.writeByteArray(name.getLabel(i));
        }
        out.writeU8(0);
    }
}
