package org.nakhoda.apiserver.security.oidc;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.cel.ExpressionException;
import org.nakhoda.api.cel.JsonExpression;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.apiserver.configfile.ConfigFileField;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The claim validation rules, claim mappings and user validation rules of one issuer in an AuthenticationConfiguration. */
final class ClaimRules {
    private static final String CLAIMS = "claims";
    private static final String CLAIM = "claim";
    private static final String EXPRESSION = "expression";
    private static final String MESSAGE = "message";
    private static final Pattern EMAIL = Pattern.compile("claims\\s*(\\.\\s*\\??\\s*|\\[\\s*\\??['\"])email\\b");
    private static final Pattern EXTRA_KEY = Pattern.compile("([^/]+)/[-a-z0-9/._~%!$&'()*+,;=:]+");
    private static final Pattern RESERVED_DOMAIN = Pattern.compile("(.*\\.)?(k8s|kubernetes)\\.io");

    private interface Mapping<T> {
        T apply(JwtClaims claims) throws ExpressionException;
    }

    private record Rule(Mapping<Boolean> holds, String message) {}

    private final List<Rule> claimRules;
    private final Mapping<String> username;
    private final Mapping<String> uid;
    private final Mapping<List<String>> groups;
    private final Map<String, Mapping<List<String>>> extra = new LinkedHashMap<>();
    private final List<Rule> userRules;

    /** @param jwt an item of the list {@code jwt}. If errors are reported to it, the rules must not be used. */
    ClaimRules(ConfigFileField jwt) {
        ConfigFileField mappings = jwt.get("claimMappings");
        mappings.only(List.of("username", "groups", "uid", "extra"));
        claimRules = jwt.get("claimValidationRules").items().stream()
                .map(ClaimRules::claimRule)
                .toList();
        username = username(mappings.get("username"));
        uid = uid(mappings.get("uid"));
        groups = groups(mappings.get("groups"));
        mappings.get("extra").items().forEach(this::addExtra);
        userRules = jwt.get("userValidationRules").items().stream()
                .map(rule -> {
                    rule.only(List.of(EXPRESSION, MESSAGE));
                    return condition(rule, "user");
                })
                .toList();
        ConfigFileField name = mappings.get("username").get(EXPRESSION);
        if (EMAIL.matcher(name.value().asString("")).find()
                && !(mappings.value() + " " + jwt.get("claimValidationRules").value()).contains("email_verified")) {
            name.fault(
                    "uses claims.email, so claims.email_verified must be used here, in an extra mapping or in a claim validation rule");
        }
    }

    /** @throws ApiException UNAUTHORIZED if a rule does not hold, or an expression fails */
    UserInfo user(JwtClaims claims) {
        try {
            require(claimRules, claims);
            String name = username.apply(claims);
            if (name.isEmpty()) {
                throw JwtClaims.refused("maps to an empty user name");
            }
            Map<String, List<String>> attributes = new LinkedHashMap<>(claims.credentialId());
            for (Map.Entry<String, Mapping<List<String>>> mapping : extra.entrySet()) {
                attributes.put(mapping.getKey(), mapping.getValue().apply(claims));
            }
            attributes.values().removeIf(List::isEmpty);
            Set<String> memberships = new LinkedHashSet<>(groups.apply(claims));
            String id = uid.apply(claims);
            // A rule that forbids system: groups must not see the one that every user gets.
            require(userRules, new JwtClaims(json(new UserInfo(name, id, memberships, attributes))));
            memberships.add(UserInfo.GROUP_AUTHENTICATED);
            return new UserInfo(
                    name, id, Collections.unmodifiableSet(memberships), Collections.unmodifiableMap(attributes));
        } catch (ExpressionException e) {
            throw JwtClaims.refused("cannot be mapped to a user: " + e.getMessage());
        }
    }

    private static void require(List<Rule> rules, JwtClaims input) throws ExpressionException {
        for (Rule rule : rules) {
            if (!rule.holds.apply(input)) {
                throw JwtClaims.refused("fails a validation rule: " + rule.message);
            }
        }
    }

    private static JsonNode json(UserInfo user) {
        ObjectNode json = Json.object().put("username", user.name()).put("uid", user.uid());
        user.groups().forEach(json.putArray("groups")::add);
        ObjectNode attributes = json.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(attributes.putArray(key)::add));
        return json;
    }

    private static Rule claimRule(ConfigFileField rule) {
        if (rule.get(EXPRESSION).given()) {
            rule.only(List.of(EXPRESSION, MESSAGE));
            return condition(rule, CLAIMS);
        }
        rule.only(List.of(CLAIM, "requiredValue"));
        String claim = rule.get(CLAIM).requiredText();
        String value = rule.get("requiredValue").text();
        return new Rule(
                claims -> value.equals(claims.json().path(claim).stringValue(null)),
                "the claim " + claim + " must be \"" + value + "\"");
    }

    private static Rule condition(ConfigFileField rule, String variable) {
        Optional<JsonExpression> condition = rule.get(EXPRESSION).condition(variable);
        String message = rule.get(MESSAGE).text();
        return new Rule(
                input -> condition.orElseThrow().holds(input.json()),
                message.isEmpty() ? rule.get(EXPRESSION).value().asString("") : message);
    }

    /** Empty if the mapping names a claim instead. */
    private static Optional<JsonExpression> expression(ConfigFileField mapping, List<String> claimFields) {
        boolean computed = mapping.get(EXPRESSION).given();
        mapping.only(computed ? List.of(EXPRESSION) : claimFields);
        return computed ? mapping.get(EXPRESSION).expression(CLAIMS) : Optional.empty();
    }

    /** There is no default, so that nobody lets an issuer choose the names of the cluster's own users by accident. */
    private static String prefix(ConfigFileField mapping) {
        if (mapping.get(CLAIM).given() && !mapping.get("prefix").given()) {
            mapping.get("prefix").fault("is required with claim; use \"\" for none");
        }
        return mapping.get("prefix").text();
    }

    private static Mapping<String> username(ConfigFileField mapping) {
        Optional<JsonExpression> expression = expression(mapping, List.of(CLAIM, "prefix"));
        if (mapping.get(EXPRESSION).given()) {
            return claims -> expression.orElseThrow().text(claims.json());
        }
        String claim = mapping.get(CLAIM).requiredText();
        String prefix = prefix(mapping);
        return claims -> prefix + claims.userName(claim);
    }

    private static Mapping<String> uid(ConfigFileField mapping) {
        Optional<JsonExpression> expression = expression(mapping, List.of(CLAIM));
        String claim = mapping.get(CLAIM).text();
        return claims -> {
            if (expression.isPresent()) {
                return expression.get().text(claims.json());
            }
            if (!claim.isEmpty() && !claims.json().path(claim).isString()) {
                throw JwtClaims.refused("has no claim " + claim + " for the UID");
            }
            return claim.isEmpty() ? "" : claims.text(claim);
        };
    }

    private static Mapping<List<String>> groups(ConfigFileField mapping) {
        Optional<JsonExpression> expression = expression(mapping, List.of(CLAIM, "prefix"));
        if (expression.isPresent()) {
            return claims -> expression.get().texts(claims.json());
        }
        String claim = mapping.get(CLAIM).text();
        String prefix = prefix(mapping);
        return claims -> claim.isEmpty()
                ? List.of()
                : claims.texts(claim).stream().map(group -> prefix + group).toList();
    }

    private void addExtra(ConfigFileField mapping) {
        mapping.only(List.of("key", "valueExpression"));
        String key = mapping.get("key").text();
        Matcher parts = EXTRA_KEY.matcher(key);
        if (!parts.matches() || NameValidation.subdomain(parts.group(1)) != null) {
            mapping.get("key").fault("must be a lower-case path with a domain, such as example.com/tenant");
        } else if (RESERVED_DOMAIN.matcher(parts.group(1)).matches()) {
            mapping.get("key").fault("k8s.io, kubernetes.io and their subdomains are reserved");
        }
        Optional<JsonExpression> expression = mapping.get("valueExpression").expression(CLAIMS);
        if (extra.put(key, claims -> expression.orElseThrow().texts(claims.json())) != null) {
            mapping.get("key").fault("\"" + key + "\" is given twice");
        }
    }
}
