package org.nakhoda.node.dns;

import java.io.IOException;
import java.util.Optional;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;

/**
 * What a client has sent.
 *
 * @param message empty if what follows the header cannot be read
 */
record Query(Header header, Optional<Message> message) {
    /** @return empty if this is nothing that has an answer */
    static Optional<Query> of(byte[] bytes) {
        Header header;
        try {
            header = new Header(bytes);
        } catch (IOException e) {
            return Optional.empty();
        }
        return header.getFlag(Flags.QR) ? Optional.empty() : Optional.of(new Query(header, parse(bytes)));
    }

    /** Empty if the message is malformed. */
    static Optional<Message> parse(byte[] bytes) {
        try {
            return Optional.of(new Message(bytes));
        } catch (IOException | RuntimeException e) {
            // the library takes some malformed records for a caller's mistake
            return Optional.empty();
        }
    }

    /** The answer to a message that cannot be read: not what this server does, or not well-formed. */
    byte[] refusal() {
        Message answer = new Message(header.getID());
        answer.getHeader().setFlag(Flags.QR);
        answer.getHeader().setOpcode(header.getOpcode());
        answer.getHeader().setRcode(header.getOpcode() == Opcode.QUERY ? Rcode.FORMERR : Rcode.NOTIMP);
        return answer.toWire();
    }
}
