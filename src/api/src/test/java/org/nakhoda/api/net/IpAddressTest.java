package org.nakhoda.api.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.IpFieldValidation;

class IpAddressTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.1",
                "2130706433",
                "0x7f.0.0.1",
                "0177.0.0.1",
                " 10.0.0.1",
                "10.0.0.1\n",
                "10.0.0.1 }",
                "\u0661.0.0.1",
                "1..2.3",
                "::1%lo"
            })
    void spellings_that_other_parsers_accept_are_rejected(String text) {
        assertThat(IpAddress.tryParse(text)).isEmpty();
        assertThat(IpPrefix.tryParse(text + "/8")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "33", "-1", "+8", "08", "8 ", "8/8", "1000"})
    void a_prefix_length_is_a_plain_number_within_the_address(String length) {
        assertThat(IpPrefix.tryParse("10.0.0.0/" + length)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "::ffff:127.0.0.1",
                "::ffff:7f00:1",
                "::ffff:0.0.0.0",
                "::ffff:169.254.1.1",
                "::ffff:224.0.0.1",
                "ff12::1"
            })
    void a_special_address_is_no_endpoint_in_any_notation(String text) {
        FieldErrors errors = new FieldErrors();

        IpFieldValidation.reachable(IpAddress.parse(text), FieldPath.of("ip"), errors);

        assertThat(errors.isEmpty()).isFalse();
        assertThat(IpAddress.parse(text).isGlobalUnicast()).isFalse();
    }

    @Test
    void a_prefix_contains_exactly_the_addresses_that_share_its_bits() {
        Random random = new Random(35);
        for (int i = 0; i < 5_000; i++) {
            int bits = random.nextBoolean() ? 32 : 128;
            BigInteger number = new BigInteger(bits, random);
            int length = random.nextInt(bits + 1);
            int flipped = random.nextInt(bits);
            IpPrefix prefix = new IpPrefix(IpAddress.of(number, bits), length);

            assertThat(IpPrefix.parse(prefix.toString())).isEqualTo(prefix);
            assertThat(prefix.address().toNumber()).isEqualTo(number);
            assertThat(prefix.contains(IpAddress.of(number.flipBit(bits - 1 - flipped), bits)))
                    .as("%s with bit %d flipped", prefix, flipped)
                    .isEqualTo(flipped >= length);
        }
    }

    @Test
    void whatever_parses_prints_as_digits_dots_and_colons() {
        Random random = new Random(36);
        String alphabet = "0011239afF..::::/ }%\n";
        int parsed = 0;
        for (int i = 0; i < 200_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(2 + random.nextInt(10), 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
            IpAddress address = IpAddress.tryParse(text.toString()).orElse(null);
            if (address != null) {
                parsed++;
                assertThat(address.toString()).matches("[0-9a-f.:]+");
                assertThat(IpAddress.parse(address.toString())).isEqualTo(address);
            }
        }
        assertThat(parsed).isGreaterThan(100);
    }
}
