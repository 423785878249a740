package org.nakhoda.node.dns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.config.settings.DnsSettings;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Type;

/** The names of the setting {@code dns-hosts}, answered as by CoreDNS's {@code hosts} plugin with {@code fallthrough}. */
final class HostEntries {
    private final Map<Name, List<Record>> addresses = new HashMap<>();
    private final Map<Name, List<Record>> pointers = new HashMap<>();

    HostEntries(List<DnsSettings.Host> hosts) {
        for (DnsSettings.Host host : hosts) {
            Name name = DnsNames.absolute(host.name());
            Name reverse = ReverseMap.fromAddress(host.address().toInetAddress());
            addresses
                    .computeIfAbsent(name, absent -> new ArrayList<>())
                    .add(DnsNames.addressRecord(name, host.address()));
            pointers.computeIfAbsent(reverse, absent -> new ArrayList<>())
                    .add(new PTRRecord(reverse, DClass.IN, Reply.MAX_TTL, name));
        }
    }

    /** Empty if the name has no entry. */
    Optional<Reply> answer(Name name, int type) {
        return Optional.ofNullable((type == Type.PTR ? pointers : addresses).get(name))
                .map(records -> Reply.authoritative(
                        records.stream()
                                .filter(record -> record.getType() == type)
                                .toList(),
                        List.of()));
    }
}
