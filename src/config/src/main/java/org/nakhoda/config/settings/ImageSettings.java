package org.nakhoda.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a node has its images from, and who may use them.
 *
 * @param mirrors in the order in which they are tried
 * @param archives a folder of archives that are imported
 * @param parallelPulls how many images are pulled at once
 * @param allowlist the names, or their beginnings with {@code /*}, that {@link Verification#ALLOWLISTED} exempts
 */
public record ImageSettings(
        List<Mirror> mirrors,
        Optional<Path> caFile,
        Optional<URI> proxy,
        List<String> noProxy,
        Optional<Path> archives,
        int parallelPulls,
        Optional<Path> providerConfig,
        Optional<Path> providerFolder,
        Verification verification,
        List<String> allowlist) {
    private static final String HOST = "([a-zA-Z0-9]([-.a-zA-Z0-9]*[a-zA-Z0-9])?|\\[[0-9a-fA-F:]+])(:\\d{1,5})?";
    private static final Pattern REGISTRY = Pattern.compile("\\*|" + HOST);
    private static final Pattern REPOSITORY = Pattern.compile(HOST + "(/[-._a-z0-9]+)*(/\\*)?");

    /** @param registry a host, with its port if it has one, or {@code *} for all that have no mirror of their own */
    public record Mirror(String registry, URI url) {
        @Override
        public String toString() {
            return registry + "=" + url;
        }
    }

    /** Which images that are on the node every pod may use, whatever its credentials. */
    public enum Verification {
        PRELOADED("NeverVerifyPreloadedImages"),
        ALLOWLISTED("NeverVerifyAllowlistedImages"),
        NEVER("NeverVerify"),
        ALWAYS("AlwaysVerify");

        private final String text;

        Verification(String text) {
            this.text = text;
        }

        /** As the kubelet calls it. */
        public String text() {
            return text;
        }
    }

    static ImageSettings read(SettingsReader reader, List<String> faults) {
        String proxy = reader.text(Setting.REGISTRY_PROXY);
        ImageSettings read = new ImageSettings(
                mirrors(reader.items(Setting.REGISTRY_MIRRORS), faults),
                reader.file(Setting.REGISTRY_CA_FILE),
                SettingsReader.webUrl(proxy),
                reader.items(Setting.REGISTRY_NO_PROXY),
                reader.file(Setting.IMAGE_ARCHIVES),
                reader.number(Setting.IMAGE_PULLS, 1, 100),
                reader.file(Setting.IMAGE_CREDENTIAL_PROVIDER_CONFIG),
                reader.file(Setting.IMAGE_CREDENTIAL_PROVIDER_BIN_DIR),
                reader.choice(Setting.IMAGE_VERIFICATION, Verification.values(), Verification::text),
                reader.items(Setting.IMAGE_VERIFICATION_ALLOWLIST));
        if (!proxy.isEmpty() && read.proxy.isEmpty()) {
            // not repeated, for it may have a password in it
            faults.add("registry-proxy: is not an http or https URL, such as http://proxy.example.com:3128");
        }
        if (read.providerConfig.isPresent() != read.providerFolder.isPresent()) {
            faults.add("image-credential-provider-config and image-credential-provider-bin-dir: set both or neither");
        }
        if (!read.allowlist.isEmpty() && read.verification != Verification.ALLOWLISTED) {
            faults.add("image-verification-allowlist: requires image-verification=" + Verification.ALLOWLISTED.text);
        }
        read.allowlist.stream()
                .filter(name -> !REPOSITORY.matcher(name).matches())
                .forEach(name -> faults.add("image-verification-allowlist: \"" + name
                        + "\" is not an image name without tag or digest, such as example.com/app or"
                        + " example.com/team/*"));
        if (!reader.text(Setting.CRI_SOCKET).isEmpty()) {
            List.of(Setting.REGISTRY_MIRRORS, Setting.REGISTRY_CA_FILE, Setting.REGISTRY_PROXY, Setting.IMAGE_ARCHIVES)
                    .stream()
                    .filter(setting -> !reader.text(setting).isEmpty())
                    .forEach(setting -> faults.add(
                            setting.key() + ": applies only to the embedded containerd; with cri-socket, configure that"
                                    + " runtime instead"));
        }
        return read;
    }

    private static List<Mirror> mirrors(List<String> items, List<String> faults) {
        List<Mirror> mirrors = new ArrayList<>();
        for (String item : items) {
            String[] sides = item.split("=", 2);
            Optional<URI> url = sides.length == 2 && REGISTRY.matcher(sides[0]).matches()
                    ? SettingsReader.webUrl(sides[1])
                    : Optional.empty();
            if (item.contains("@")) {
                faults.add("registry-mirrors: a mirror's URL must not contain a user name or password");
            } else if (url.isEmpty()) {
                faults.add("registry-mirrors: \"" + item
                        + "\" is not REGISTRY=URL, such as example.com=https://mirror.example.com");
            } else {
                mirrors.add(new Mirror(sides[0], url.get()));
            }
        }
        return List.copyOf(mirrors);
    }
}
