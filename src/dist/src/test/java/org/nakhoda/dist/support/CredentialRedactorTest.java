package org.nakhoda.dist.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialRedactorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Authorization: bearer 0123456789abc           | Authorization: bearer REDACTED
            token eyJhbGciOi.eyJzdWIi.c2ln expired        | token REDACTED expired
            join with abcdef.0123456789abcdef             | join with REDACTED
            jdbc:postgresql://db/x?Password=hunter2&ssl=1 | jdbc:postgresql://db/x?Password=REDACTED&ssl=1
            /console/#/login?ticket=bB8zXu_B              | /console/#/login?ticket=REDACTED
            via http://jane:hunter2@proxy:3128/           | via http://REDACTED@proxy:3128/
            a -----BEGIN EC PRIVATE KEY----- MHcC -----END EC PRIVATE KEY----- b | a REDACTED b
            cut off: -----BEGIN PRIVATE KEY----- MHcC     | cut off: REDACTED
            pulled https://example.com/web@sha256:ab      | pulled https://example.com/web@sha256:ab
            """)
    void credentials_are_replaced_and_the_rest_is_kept(String text, String redacted) {
        assertThat(CredentialRedactor.redact(text)).isEqualTo(redacted);
    }
}
