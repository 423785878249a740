package org.nakhoda.node.dns;

import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** What a query is answered: out of the cluster's zone, or by the host's name servers. */
final class Answers {
    private static final Logger LOG = LoggerFactory.getLogger(Answers.class);
    private static final int SMALLEST_UDP = 512;
    private static final int LARGEST_UDP = 4096;
    private static final int LARGEST_TCP = 65535;

    private final ZoneCache zones;
    private final Upstream upstream;

    /** The last one of the server's own, so that a client that repeats its query does not fill the log. */
    private volatile String fault = "";

    /** How a query came, and so how long its answer may be. */
    enum Transport {
        UDP,
        TCP;

        int largest(Message query) {
            OPTRecord options = query.getOPT();
            if (this == TCP) {
                return LARGEST_TCP;
            }
            return options == null
                    ? SMALLEST_UDP
                    : Math.max(SMALLEST_UDP, Math.min(LARGEST_UDP, options.getPayloadSize()));
        }
    }

    Answers(ZoneCache zones, Upstream upstream) {
        this.zones = zones;
        this.upstream = upstream;
    }

    /** @return empty if others have to be asked */
    Optional<byte[]> known(Query query, Transport transport) {
        Message message = query.message().orElse(null);
        if (message == null) {
            return Optional.of(query.refusal());
        }
        try {
            Zone zone = zones.get();
            return Resolver.answer(message, zone)
                    .filter(answer -> Resolver.elsewhere(answer, zone).isEmpty())
                    .map(answer -> answer.toWire(transport.largest(message)));
        } catch (RuntimeException e) {
            if (!e.toString().equals(fault)) {
                fault = e.toString();
                LOG.error("{} cannot be answered", message.getQuestion(), e);
            }
            return Optional.of(Resolver.refusal(message, Rcode.SERVFAIL).toWire());
        }
    }

    /**
     * Asks others; may take seconds.
     *
     * @param bytes the query as it came
     */
    byte[] ask(Message query, byte[] bytes, Transport transport) {
        try {
            Zone zone = zones.get();
            Optional<Message> alias = Resolver.answer(query, zone);
            if (alias.isEmpty()) {
                return upstream.ask(bytes, transport == Transport.TCP);
            }
            Resolver.elsewhere(alias.get(), zone).ifPresent(target -> addAddresses(alias.get(), target));
            return alias.get().toWire(transport.largest(query));
        } catch (IOException e) {
            LOG.debug("{}: {}", query.getQuestion().getName(), e.getMessage());
            return Resolver.refusal(query, Rcode.SERVFAIL).toWire();
        }
    }

    /** Many clients follow no alias by themselves. Where the target cannot be found, the alias is all there is to say. */
    private void addAddresses(Message answer, Name target) {
        int type = answer.getQuestion().getType();
        Message query = Message.newQuery(Record.newRecord(target, type, DClass.IN));
        try {
            Message found = new Message(upstream.ask(query.toWire(), true));
            found.getSection(Section.ANSWER).forEach(record -> answer.addRecord(record, Section.ANSWER));
        } catch (IOException e) {
            LOG.debug("{}, which a service stands for, is not found: {}", target, e.getMessage());
        }
    }
}
