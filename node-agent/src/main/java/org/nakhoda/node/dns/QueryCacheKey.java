package org.nakhoda.node.dns;

import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/**
 * All of a query that its answer may depend on, and so the key of the cache. Nothing else of a client's query reaches an upstream
 * server, so one client cannot influence what is cached for the others.
 */
record QueryCacheKey(Name name, int type, int dclass, boolean recursive, boolean checkingDisabled, boolean dnssec) {
    static QueryCacheKey of(Message query) {
        Record question = query.getQuestion();
        OPTRecord options = query.getOPT();
        return new QueryCacheKey(
                question.getName(),
                question.getType(),
                question.getDClass(),
                query.getHeader().getFlag(Flags.RD),
                query.getHeader().getFlag(Flags.CD),
                options != null && (options.getFlags() & ExtendedFlags.DO) != 0);
    }

    static QueryCacheKey of(Name name, int type) {
        return new QueryCacheKey(name, type, DClass.IN, true, false, false);
    }

    /** @param udpSize the longest response to ask for; EDNS is used only where it is needed, because old servers reject it */
    Message toQuery(int id, int udpSize) {
        Message query = new Message(id);
        if (recursive) {
            query.getHeader().setFlag(Flags.RD);
        }
        if (checkingDisabled) {
            query.getHeader().setFlag(Flags.CD);
        }
        query.getHeader().setFlag(Flags.AD);
        query.addRecord(Record.newRecord(name, type, dclass), Section.QUESTION);
        if (dnssec || udpSize > QueryingClient.MIN_UDP_BYTES) {
            query.addRecord(new OPTRecord(udpSize, 0, 0, dnssec ? ExtendedFlags.DO : 0), Section.ADDITIONAL);
        }
        return query;
    }
}
