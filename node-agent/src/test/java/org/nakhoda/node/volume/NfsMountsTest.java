package org.nakhoda.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.NFSVolumeSource;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NfsMountsTest {
    private static String command(String server, boolean readOnly, String... options) throws VolumeException {
        return String.join(
                " ",
                NfsMounts.command(
                        new NFSVolumeSource("/export", readOnly, server), List.of(options), Path.of("/target")));
    }

    @Test
    void the_volumes_options_override_the_default_and_read_only_overrides_them() throws VolumeException {
        assertThat(command("files.example", true, "nfsvers=4.1", "rw"))
                .isEqualTo("mount -t nfs -o retry=0,nfsvers=4.1,rw,ro files.example:/export /target");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2001:db8::1", "[2001:db8::1]"})
    void an_ipv6_address_is_bracketed(String server) throws VolumeException {
        assertThat(command(server, false)).contains(" [2001:db8::1]:/export ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--bind", "-o", "a,b", "/etc", "a b", ""})
    void a_server_cannot_be_an_option_or_a_path(String server) {
        assertThatThrownBy(() -> command(server, false)).hasMessageContaining("nfs.server");
    }
}
