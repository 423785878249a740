package org.nakhoda.config.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Authentication, authorization and admission, under the names of kube-apiserver's flags. The lists hold only what was set.
 *
 * @param jwksUri empty for the default
 */
public record AccessSettings(
        Optional<Path> authenticationConfig,
        Optional<Path> authorizationConfig,
        Optional<Path> admissionConfig,
        List<String> enabledPlugins,
        List<String> disabledPlugins,
        List<String> issuers,
        String jwksUri,
        List<String> audiences) {

    static AccessSettings read(SettingsReader reader, List<String> faults) {
        AccessSettings access = new AccessSettings(
                reader.file(Setting.AUTHENTICATION_CONFIG),
                reader.file(Setting.AUTHORIZATION_CONFIG),
                reader.file(Setting.ADMISSION_CONTROL_CONFIG_FILE),
                reader.items(Setting.ENABLE_ADMISSION_PLUGINS),
                reader.items(Setting.DISABLE_ADMISSION_PLUGINS),
                reader.items(Setting.SERVICE_ACCOUNT_ISSUER),
                reader.text(Setting.SERVICE_ACCOUNT_JWKS_URI),
                reader.items(Setting.API_AUDIENCES));
        access.issuers.forEach(issuer -> requireHttps(Setting.SERVICE_ACCOUNT_ISSUER, issuer, faults));
        if (!access.jwksUri.isEmpty()) {
            requireHttps(Setting.SERVICE_ACCOUNT_JWKS_URI, access.jwksUri, faults);
        }
        if (access.issuers.contains(reader.text(Setting.OIDC_ISSUER_URL))) {
            faults.add("service-account-issuer: must differ from oidc-issuer-url");
        }
        access.enabledPlugins.stream()
                .filter(access.disabledPlugins::contains)
                .forEach(name ->
                        faults.add("disable-admission-plugins: " + name + " is also in enable-admission-plugins"));
        return access;
    }

    private static void requireHttps(Setting setting, String url, List<String> faults) {
        if (!LoginSettings.isIssuer(url)) {
            faults.add(setting.key() + ": \"" + url + "\" is not an https URL without a query");
        }
    }
}
