package org.nakhoda.apiserver.testing;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A connection on which a test writes HTTP/1.1 by hand, right or wrong. */
public final class RawHttp1Client implements AutoCloseable {
    public static final String AUTHORIZED = "Authorization: Bearer " + TestHttpServer.TOKEN + "\r\n";
    public static final String WEBSOCKET =
            "Connection: keep-alive, Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                    + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

    public final SSLSocket socket;
    public final DataInputStream in;
    private final Socket plain;

    public RawHttp1Client(SSLContext tls, int port, String protocol) throws IOException {
        plain = new Socket("127.0.0.1", port);
        plain.setSoTimeout(60_000);
        plain.setTcpNoDelay(true);
        socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, "127.0.0.1", port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        in = new DataInputStream(socket.getInputStream());
    }

    /** @param headers each with its line's end */
    public static String request(String method, String uri, String headers) {
        return method + " " + uri + " HTTP/1.1\r\nHost: localhost\r\n" + AUTHORIZED + headers + "\r\n";
    }

    public RawHttp1Client ask(String method, String uri, String headers) throws IOException {
        return send(request(method, uri, headers));
    }

    public RawHttp1Client send(String text) throws IOException {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public RawHttp1Client send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    public String head() throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString();
    }

    /** With its body, if that has a length. */
    public String answer() throws IOException {
        String head = head();
        Matcher length = LENGTH.matcher(head);
        return length.find() ? head + read(Integer.parseInt(length.group(1))) : head;
    }

    public String read(int count) throws IOException {
        return new String(in.readNBytes(count), StandardCharsets.ISO_8859_1);
    }

    /** Until the server ends the connection. */
    public String rest() throws IOException {
        return read(Integer.MAX_VALUE);
    }

    /** A WebSocket's next frame: its opcode, a colon, its content. */
    public String message() throws IOException {
        int opcode = in.readUnsignedByte() & 0x0F;
        int length = in.readUnsignedByte();
        return opcode + ":"
                + read(length == 127 ? (int) in.readLong() : length == 126 ? in.readUnsignedShort() : length);
    }

    /** Without a farewell. */
    @Override
    public void close() throws IOException {
        plain.close();
    }
}
