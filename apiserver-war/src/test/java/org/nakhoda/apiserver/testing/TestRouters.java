package org.nakhoda.apiserver.testing;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.apiserver.jaxrs.JerseyRuntime;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRouter;
import org.nakhoda.apiserver.routing.FilterServices;
import org.nakhoda.apiserver.routing.JaxRsRuntime;
import org.nakhoda.apiserver.routing.ResourceServices;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.server.ApiServer;

/** JAX-RS applications on the {@link SharedApiServer}, with some of its services replaced. */
public final class TestRouters {
    /** For all tests of this JVM. */
    public static final JaxRsRuntime JAX_RS = new JerseyRuntime();

    private static final UserInfo USER = new UserInfo("test", "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of());

    private TestRouters() {}

    /** @param replacements components of {@link ResourceServices} or {@link FilterServices}, recognized by their types */
    public static ApiRouter with(Object... replacements) {
        ApiServer server = SharedApiServer.server();
        return JAX_RS.deploy(
                replaced(server.endpoints(), replacements), replaced(server.filterServices(), replacements));
    }

    /** Routes requests to replaced endpoints. They need no credentials, and are all authorized. */
    public static ApiHandler unguarded(Object... endpoints) {
        Authorizer allowAll = attributes -> new Authorizer.Decision(true, "");
        ApiRouter router =
                with(Stream.concat(Stream.of(endpoints), Stream.of(allowAll)).toArray());
        return request -> router.handle(request.from(new Credentials(null, null), request.headers())
                .withCaller(request.caller() == null ? USER : request.caller()));
    }

    private static <T extends Record> T replaced(T original, Object[] replacements) {
        try {
            List<Object> values = new ArrayList<>();
            for (RecordComponent component : original.getClass().getRecordComponents()) {
                values.add(Stream.of(replacements)
                        .filter(component.getType()::isInstance)
                        .findFirst()
                        .orElse(component.getAccessor().invoke(original)));
            }
            @SuppressWarnings("unchecked") // the record's own constructor
            T copy = (T) original.getClass().getConstructors()[0].newInstance(values.toArray());
            return copy;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
