package org.nakhoda.node.dns;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.node.dns.ServiceEntry.Member;
import org.nakhoda.node.dns.ServiceEntry.Port;
import org.nakhoda.node.dns.ServiceEntry.Slice;
import org.xbill.DNS.Name;

/**
 * The zone and the addresses at which it is served, as the agent hands them to the {@link DnsProcess} in a file. During an upgrade the
 * next release reads that file, so it has to go on reading this format.
 */
record ZoneSnapshot(
        List<IpAddress> addresses, Name domain, long serial, List<String> namespaces, List<ServiceEntry> services) {
    private static final String FORMAT = "nakhoda-dns-1";

    private interface Writer<T> {
        void write(T item) throws IOException;
    }

    private interface Reader<T> {
        T read() throws IOException;
    }

    Zone zone() {
        return new Zone(domain, serial, namespaces, services);
    }

    /** Replaces the file atomically. */
    void write(Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        Writer<IpAddress> address = one -> {
            out.writeByte(one.bits() / 8);
            out.write(one.toBytes());
        };
        Writer<Port> port = one -> {
            out.writeUTF(one.name());
            out.writeUTF(one.protocol());
            out.writeInt(one.number());
        };
        out.writeUTF(FORMAT);
        writeAll(out, addresses, address);
        out.writeUTF(domain.toString());
        out.writeLong(serial);
        writeAll(out, namespaces, out::writeUTF);
        writeAll(out, services, service -> {
            out.writeUTF(service.namespace());
            out.writeUTF(service.name());
            writeAll(out, service.externalName().stream().toList(), name -> out.writeUTF(name.toString()));
            writeAll(out, service.clusterIps(), address);
            writeAll(out, service.ports(), port);
            writeAll(out, service.slices(), slice -> {
                writeAll(out, slice.ports(), port);
                writeAll(out, slice.members(), member -> {
                    out.writeUTF(member.label());
                    address.write(member.address());
                });
            });
        });
        PrivateFiles.write(file, bytes.toByteArray());
    }

    /** @throws IOException also if the file is damaged or has another format */
    static ZoneSnapshot read(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (!in.readUTF().equals(FORMAT)) {
                throw new IOException(file + " has an unknown format");
            }
            Reader<IpAddress> address = () -> IpAddress.of(in.readNBytes(in.readUnsignedByte()));
            Reader<Port> port = () -> new Port(in.readUTF(), in.readUTF(), in.readInt());
            Reader<Name> name = () -> Name.fromString(in.readUTF());
            Reader<Slice> slice =
                    () -> new Slice(readAll(in, port), readAll(in, () -> new Member(in.readUTF(), address.read())));
            Reader<ServiceEntry> service = () -> new ServiceEntry(
                    in.readUTF(),
                    in.readUTF(),
                    readAll(in, name).stream().findFirst(),
                    readAll(in, address),
                    readAll(in, port),
                    readAll(in, slice));
            return new ZoneSnapshot(
                    readAll(in, address), name.read(), in.readLong(), readAll(in, in::readUTF), readAll(in, service));
        } catch (IllegalArgumentException | EOFException e) {
            throw new IOException(file + " is corrupt", e);
        }
    }

    private static <T> void writeAll(DataOutputStream out, Collection<T> items, Writer<T> writer) throws IOException {
        out.writeInt(items.size());
        for (T item : items) {
            writer.write(item);
        }
    }

    private static <T> List<T> readAll(DataInputStream in, Reader<T> reader) throws IOException {
        List<T> items = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            items.add(reader.read());
        }
        return items;
    }
}
