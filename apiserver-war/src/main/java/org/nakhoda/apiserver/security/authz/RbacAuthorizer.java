package org.nakhoda.apiserver.security.authz;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.background.ResourceWatcher;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;

/**
 * Kubernetes' RBAC over the roles and bindings in the store. The compiled policy is shared and rebuilt by the first
 * decision after a change: a change signals the watch before its writer is answered, so whoever has seen a binding
 * acknowledged also sees it obeyed; decisions that come while it is rebuilt wait for it.
 */
public final class RbacAuthorizer implements Authorizer, AutoCloseable {
    /** How many changes there were, and how many of them the policy knows. */
    private final AtomicLong changes = new AtomicLong(1);

    private volatile long known;

    private final Object rebuilding = new Object();

    @GuardedBy("rebuilding")
    private final Map<ResourceKey, JsonNode> objects = new HashMap<>();

    @GuardedBy("rebuilding")
    private final List<ResourceWatcher> followers;

    private volatile CompiledRbacPolicy policy = new CompiledRbacPolicy(Map.of());

    public RbacAuthorizer(ClusterStore store) {
        this.followers = CompiledRbacPolicy.SOURCES.stream()
                .map(resource -> new ResourceWatcher(store, resource, new RolesAndBindings()))
                .toList();
    }

    @Override
    public Decision authorize(Attributes asked) {
        return policy().permits(asked) ? Decision.ALLOWED : new Decision(false, "");
    }

    @Override
    public Set<String> namespacesOf(UserInfo user) {
        return policy().namespacesOf(user);
    }

    /** The policy as of now. */
    public CompiledRbacPolicy policy() {
        if (known != changes.get()) {
            synchronized (rebuilding) {
                long seen = changes.get();
                if (known != seen) {
                    refreshLocked();
                    known = seen;
                }
            }
        }
        return policy;
    }

    @GuardedBy("rebuilding")
    private void refreshLocked() {
        boolean different = false;
        for (ResourceWatcher follower : followers) {
            different |= follower.follow();
            follower.onReady(changes::incrementAndGet);
        }
        if (different) {
            policy = new CompiledRbacPolicy(Map.copyOf(objects));
        }
    }

    @Override
    public void close() {
        synchronized (rebuilding) {
            followers.forEach(ResourceWatcher::close);
        }
    }

    @SuppressWarnings("GuardedBy") // called while refreshLocked runs
    private final class RolesAndBindings implements ResourceWatcher.Receiver {
        @Override
        public void present(StoredObject object) {
            objects.put(object.key(), Json.parse(object.json()));
        }

        @Override
        public void gone(ResourceKey key) {
            objects.remove(key);
        }
    }
}
