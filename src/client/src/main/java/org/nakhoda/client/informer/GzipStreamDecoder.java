package org.nakhoda.client.informer;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Decompresses a gzip stream of many members, in chunks as they arrive. {@link java.util.zip.GZIPInputStream} would block for the next one. */
final class GzipStreamDecoder {

    /** The magic number, the deflate method, and no optional fields. */
    private static final byte[] HEADER_START = {0x1f, (byte) 0x8b, 8, 0};

    private static final int HEADER = 10;
    private static final int TRAILER = 8;
    private static final int BUFFER = 16 * 1024;

    private final Inflater inflater = new Inflater(true);

    private int headerRead;

    /** The checksum is skipped, because TLS has protected the bytes. */
    private int trailerLeft;

    /** @throws DataFormatException if the stream is not gzip, or has optional header fields */
    byte[] decode(byte[] chunk) throws DataFormatException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER];
        ByteBuffer input = ByteBuffer.wrap(chunk);
        while (input.hasRemaining()) {
            if (trailerLeft > 0) {
                input.get();
                trailerLeft--;
            } else if (headerRead < HEADER) {
                byte next = input.get();
                if (headerRead < HEADER_START.length && next != HEADER_START[headerRead]) {
                    throw new DataFormatException("unsupported gzip header");
                }
                headerRead++;
            } else {
                inflater.setInput(input);
                for (int read = inflater.inflate(buffer); read > 0; read = inflater.inflate(buffer)) {
                    text.write(buffer, 0, read);
                }
                if (inflater.finished()) {
                    inflater.reset();
                    headerRead = 0;
                    trailerLeft = TRAILER;
                }
            }
        }
        return text.toByteArray();
    }
}
