package org.nakhoda.api.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressValidationTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "::",
                "::1",
                "1::",
                "fd00:0:0:1::1",
                "2001:DB8::a",
                "1:2:3:4:5:6:7:8",
                "1:2:3:4:5:6:7::",
                "::ffff:10.0.0.1",
                "1:2:3:4:5:6:1.2.3.4",
                "10.0.0.1"
            })
    void an_address_is_one(String text) {
        assertThat(AddressValidation.isIp(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ":",
                ".:1",
                ":1",
                "1:",
                ":::",
                "1:::2",
                "::00000",
                "12345::",
                "1::2::3",
                "1:2:3:4:5:6:7:8:9",
                "1:2:3:4:5:6:7:8::",
                "1:2:3:4:5:6:7",
                "::1.2.3",
                "::1.2.3.04",
                "1.2.3.4::",
                "1:2:3:4:5:6:7:1.2.3.4",
                "fe80::1%eth0",
                "[::1]",
                "::g",
                "05.244.0.0",
                "1.2.3",
                "1.2.3.4.5",
                "1.2.3.256",
                "localhost"
            })
    void what_only_looks_like_an_address_is_none_and_nobody_is_asked_for_it(String text) {
        assertThat(AddressValidation.isIp(text)).isFalse();
        assertThat(AddressValidation.isCidr(text + "/8")).isFalse();
    }

    @Test
    void addresses_mean_the_same_as_in_java() throws UnknownHostException {
        Random random = new Random(6);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            int groups = 8;
            int gap = random.nextInt(12);
            for (int group = 0; group < groups; group++) {
                if (group == gap) {
                    text.append("::");
                    groups -= random.nextInt(groups - group);
                    groups -= groups == 8 ? 1 : 0;
                    if (group >= groups) {
                        break;
                    }
                } else if (group > 0) {
                    text.append(':');
                }
                text.append(Integer.toHexString(random.nextInt(3) == 0 ? 0 : random.nextInt(0x10000)));
            }

            // in brackets it is never a name
            InetAddress address = InetAddress.getByName("[" + text + "]");

            assertThat(AddressValidation.isIpv6(text.toString()))
                    .as(text.toString())
                    .isTrue();
            String canonical = AddressValidation.canonicalIpv6(text.toString());
            assertThat(AddressValidation.isCanonical(canonical)).as(canonical).isTrue();
            assertThat(InetAddress.getByName("[" + canonical + "]")).isEqualTo(address);
        }
    }
}
