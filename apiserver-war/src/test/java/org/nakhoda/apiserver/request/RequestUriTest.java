package org.nakhoda.apiserver.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestUriTest {
    @ParameterizedTest
    @CsvSource({
        "/api/v1/pods, /api/v1/pods",
        "/a%2Fb%C3%A9, /a%2Fb%C3%A9",
        "/%zz, /%25zz",
        "/a%, /a%25",
        "/a%4, /a%254",
        "/%00x, /%2500x",
        "/%%41, /%25%41",
        "/a%?b=%zz, /a%25?b=%zz",
        "/\u00c3\u00a9?a b, /%C3%A9?a%20b",
        "https://master:6443/api?a=/b, /api?a=/b",
        "https://master:6443, /"
    })
    void what_a_client_has_sent_becomes_a_uri(String sent, String mended) {
        assertThat(RequestUri.ofWire(sent)).hasToString(mended);
    }

    @ParameterizedTest
    @CsvSource({"/a/b/c?d=/e?f, 2, /c?d=/e?f", "/a/b?d=/e, 2, ?d=/e", "/a/b/?, 2, /?", "/a, 0, /a"})
    void the_query_begins_at_the_first_question_mark(String whole, int segments, String rest) {
        assertThat(RequestUri.of(whole).after(segments)).hasToString(rest);
    }
}
