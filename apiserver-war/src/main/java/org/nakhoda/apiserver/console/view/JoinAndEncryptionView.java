package org.nakhoda.apiserver.console.view;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.EncryptionKeyStatus;
import org.nakhoda.host.join.CaCertHash;
import tools.jackson.databind.node.ObjectNode;

/** {@code masters}: what the command to join says besides its token, and the state of encryption at rest. Nothing of it is a key. */
final class JoinAndEncryptionView implements View {
    private final ClusterStore store;
    private final Settings settings;

    JoinAndEncryptionView(ClusterStore store, Settings settings) {
        this.store = store;
        this.settings = settings;
    }

    @Override
    public ObjectNode of(ViewParameters asked, AuthorizedStoreView look) {
        look.require("list", MasterKind.RESOURCE, "", "");
        ObjectNode answer = Json.object()
                .put("self", settings.nodeName())
                .put("server", settings.apiServerForOthers().toString())
                .put("caHash", authority().toString());
        EncryptionKeyStatus keys = store.keyStatus();
        ObjectNode encryption = answer.putObject("encryption");
        keys.configured().stream().map(Object::toString).sorted().forEach(encryption.putArray("configured")::add);
        keys.use().needed().stream().map(Object::toString).sorted().forEach(encryption.putArray("needed")::add);
        encryption
                .put("rewriting", keys.use().rewriting())
                .put("lack", keys.lack().orElse(""));
        return answer;
    }

    private CaCertHash authority() {
        Path file = settings.dataDir().resolve("pki").resolve("ca.crt");
        try {
            return CaCertHash.of(Pem.certificate(Files.readString(file)));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(file + " cannot be read", e);
        }
    }
}
