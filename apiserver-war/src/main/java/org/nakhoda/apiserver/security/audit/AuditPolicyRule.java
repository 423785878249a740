package org.nakhoda.apiserver.security.audit;

import java.util.Collections;
import java.util.List;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.security.authn.UserInfo;

/** One rule of a policy. It matches a request if all of its lists do, and an empty list matches everything. */
record AuditPolicyRule(
        AuditDecision treatment,
        List<String> users,
        List<String> userGroups,
        List<String> verbs,
        List<String> namespaces,
        List<GroupResources> resources,
        List<String> nonResourceUrls) {
    static final String ANY = "*";

    /** @param resources such as {@code pods} and {@code pods/log}; a star stands for all, or for one side of the slash */
    record GroupResources(String group, List<String> resources, List<String> names) {
        boolean matches(RequestInfo target) {
            return (group.equals(ANY) || group.equals(target.group()))
                    && admits(names, target.name())
                    && (resources.isEmpty() || resources.stream().anyMatch(pattern -> covers(pattern, target)));
        }

        private static boolean covers(String pattern, RequestInfo target) {
            int slash = pattern.indexOf('/');
            boolean main = target.subresource().isEmpty();
            if (slash < 0) {
                return pattern.equals(ANY) || main && pattern.equals(target.resource());
            }
            String resource = pattern.substring(0, slash);
            String subresource = pattern.substring(slash + 1);
            boolean named = !main && subresource.equals(target.subresource());
            return resource.equals(target.resource())
                    ? named || subresource.equals(ANY)
                    : named && resource.equals(ANY);
        }
    }

    boolean isForEverybody() {
        return users.isEmpty() && userGroups.isEmpty();
    }

    /** @param caller null if nobody was authenticated */
    boolean isFor(UserInfo caller) {
        if (caller == null) {
            return isForEverybody();
        }
        return admits(users, caller.name())
                && (userGroups.isEmpty() || !Collections.disjoint(caller.groups(), userGroups));
    }

    boolean isAbout(ApiRequest request, RequestInfo target) {
        if (!admits(verbs, target.verb())) {
            return false;
        }
        if (target.resourceRequest()) {
            return nonResourceUrls.isEmpty()
                    && admits(namespaces, target.namespace())
                    && (resources.isEmpty() || resources.stream().anyMatch(group -> group.matches(target)));
        }
        return namespaces.isEmpty() && resources.isEmpty() && (nonResourceUrls.isEmpty() || hasUrl(request.pathText()));
    }

    private boolean hasUrl(String path) {
        return nonResourceUrls.stream()
                .anyMatch(
                        url -> url.endsWith(ANY) ? path.regionMatches(0, url, 0, url.length() - 1) : path.equals(url));
    }

    private static boolean admits(List<String> values, String value) {
        return values.isEmpty() || values.contains(value);
    }
}
