package org.nakhoda.dist.support;

import java.util.regex.Pattern;

/** Removes what looks like a credential from text that was not meant to have one, such as a log. */
final class CredentialRedactor {
    private static final Pattern CREDENTIAL = Pattern.compile(String.join(
            "|",
            "-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^-]*+(?:-----END [A-Z ]{0,20}PRIVATE KEY-----)?",
            // a JWT, and a bootstrap token
            "\\beyJ[\\w-]++\\.[\\w-]++\\.[\\w-]*+",
            "\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b",
            "(?<=(?i:Bearer) )[\\w.~+/=-]{8,}+",
            "(?<=(?i:password|token|ticket|secret)=)[^\\s&\"\\\\]++",
            // a URL's user and password
            "(?<=://)[^\\s/@\"]++(?=@)"));

    private CredentialRedactor() {}

    static String redact(String text) {
        return CREDENTIAL.matcher(text).replaceAll("REDACTED");
    }
}
