package org.nakhoda.dist.output;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.nakhoda.api.text.ControlCharacterSanitizer;

/** A stream that escapes control characters, so that no command passes a tenant's or a node's escape sequences to the terminal. */
public final class EscapingPrintStream extends PrintStream {
    public EscapingPrintStream(PrintStream target) {
        super(new Escaper(target), true, StandardCharsets.UTF_8);
    }

    /** Decodes each write by itself: a character that is split between two writes becomes a replacement character, which is harmless. */
    private static final class Escaper extends OutputStream {
        private final PrintStream target;

        Escaper(PrintStream target) {
            this.target = target;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
            target.writeBytes(ControlCharacterSanitizer.escaped(text).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void flush() {
            target.flush();
        }
    }
}
