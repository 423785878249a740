package org.nakhoda.apiserver.start;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.function.Supplier;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.apiserver.door.FrontDoor;
import org.nakhoda.apiserver.door.Limits;
import org.nakhoda.apiserver.door.ServerIdentity;
import org.nakhoda.apiserver.http.Api;
import org.nakhoda.apiserver.http.Dispatcher;
import org.nakhoda.apiserver.http.HttpApi;

/** The way in for HTTP: the JAX-RS application, and the API's own port before it. */
public record Entrance(HttpApi api, ServerIdentity identity, FrontDoor door) implements AutoCloseable {
    static Entrance open(Settings settings, Api behind, Supplier<Dispatcher> jaxRs)
            throws IOException, GeneralSecurityException {
        ServerIdentity identity = ServerIdentity.in(settings.dataDir().resolve("pki"));
        HttpApi api = new HttpApi(behind, jaxRs.get());
        try {
            InetSocketAddress address = new InetSocketAddress(settings.apiAddress(), settings.apiPort());
            return new Entrance(api, identity, FrontDoor.open(address, identity, api, Limits.DEFAULT));
        } catch (IOException | RuntimeException e) {
            api.close();
            throw e;
        }
    }

    @Override
    public void close() {
        Closing.all(door, api);
    }
}
