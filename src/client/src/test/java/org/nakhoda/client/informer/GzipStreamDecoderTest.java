package org.nakhoda.client.informer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipStreamDecoderTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100, 1_000_000})
    void members_are_decoded_wherever_the_chunks_end(int chunkSize) throws IOException, DataFormatException {
        List<String> texts = List.of("one\n", "", "long ".repeat(50_000), "last\n");
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        for (String text : texts) {
            try (OutputStream member = new GZIPOutputStream(members)) {
                member.write(text.getBytes(UTF_8));
            }
        }
        byte[] stream = members.toByteArray();

        GzipStreamDecoder decoder = new GzipStreamDecoder();
        ByteArrayOutputStream decoded = new ByteArrayOutputStream();
        for (int from = 0; from < stream.length; from += chunkSize) {
            decoded.writeBytes(
                    decoder.decode(Arrays.copyOfRange(stream, from, Math.min(stream.length, from + chunkSize))));
        }

        assertThat(decoded.toString(UTF_8)).isEqualTo(String.join("", texts));
    }

    @Test
    void plain_text_is_rejected() {
        assertThatThrownBy(() -> new GzipStreamDecoder().decode("{}".getBytes(UTF_8)))
                .isInstanceOf(DataFormatException.class);
    }
}
