package org.nakhoda.apiserver.registry;

import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.catalogue.SubresourceDiscoveryInfo;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.ObjectKind;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks the authorizer and admission about connections: to a pod's streams, and through the proxies. Their parameters are the object (PodExecOptions). */
public final class ConnectRequestAdmission {
    private final AdmissionChain admission;
    private final Authorizer authorizer;

    public ConnectRequestAdmission(List<AdmissionPlugin> admission, Authorizer authorizer) {
        this.authorizer = authorizer;
        this.admission = new AdmissionChain(admission);
    }

    /** @throws ApiException if the connection is refused */
    public void admit(ApiRequest request, RequestInfo target, ResourceType type) {
        boolean mayRunCommands = !target.subresource().equals("proxy")
                || (target.resource().equals("nodes")
                        && !UpgradeHeaders.asked(request).isEmpty());
        if (mayRunCommands && !target.verb().equals("create")) {
            // a WebSocket begins with a GET, but running a command is not reading; an agent's /exec is behind
            // nodes/proxy too
            ForbiddenMessage.unlessAllowed(authorizer, target.withVerb("create").attributes(request.caller(), ""));
        }
        SubresourceDiscoveryInfo subresource = SubresourceDiscoveryInfo.of(type, target.subresource());
        ObjectKind kind = new ObjectKind(subresource.group(), subresource.version(), subresource.kind());
        ObjectNode options = Json.object().put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        read(request, target, options);
        RequestContext call = RequestContext.of(request, target, type);
        admission.ask(AdmissionChain.request(Operation.CONNECT, call, kind, options, null));
    }

    private static void read(ApiRequest request, RequestInfo target, ObjectNode options) {
        switch (target.subresource()) {
            case "exec", "attach" -> {
                for (String stream : List.of("stdin", "stdout", "stderr", "tty")) {
                    if (request.flag(stream)) {
                        options.put(stream, true);
                    }
                }
                request.parameter("container").ifPresent(container -> options.put("container", container));
                List<String> command = request.query().getOrDefault("command", List.of());
                if (!command.isEmpty()) {
                    ArrayNode words = options.putArray("command");
                    command.forEach(words::add);
                }
            }
            case "portforward" -> ports(request, options);
            default -> {
                if (!target.rest().isEmpty()) {
                    options.put("path", "/" + String.join("/", target.rest()));
                }
            }
        }
    }

    private static void ports(ApiRequest request, ObjectNode options) {
        for (String list : request.query().getOrDefault("ports", List.of())) {
            for (String port : list.split(",", -1)) {
                try {
                    options.withArray("/ports").add(Integer.parseInt(port.strip()));
                } catch (NumberFormatException e) {
                    throw ApiException.badRequest("invalid port \"" + port + "\": must be a number");
                }
            }
        }
    }
}
