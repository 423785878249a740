package org.nakhoda.controllers.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.x509.AlternativeNames;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Subject;

class BuiltinSignerTest {
    @Test
    void noSignerSignsAStoredRequestForSystemMasters() throws Exception {
        var wanted = new CertificateRequest(
                Subject.of("system:node:x", List.of("system:nodes", "system:masters")),
                KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic(),
                AlternativeNames.NONE);

        for (BuiltinSigner signer : BuiltinSigner.values()) {
            assertThat(signer.refusal(wanted, Set.of("digital signature", "client auth")))
                    .as("%s", signer)
                    .isPresent();
        }
    }
}
