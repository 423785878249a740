package org.nakhoda.config.resolver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

class DnsSettingsTest {
    private final Settings defaults =
            Settings.of(Map.of("data-dir", "/data", "node-name", "one", "node-address", "192.0.2.1"));

    @Test
    void servers_domains_and_hosts_are_normalized_and_survive_the_settings_file() {
        Settings settings = SettingsFile.with(
                defaults,
                Map.of(
                        Setting.DNS_UPSTREAMS, "192.0.2.53:53, 2001:db8::53, [2001:db8::54]:5353",
                        Setting.DNS_STUB_DOMAINS, "Corp.Example.=192.0.2.54,corp.example=192.0.2.55:8600",
                        Setting.DNS_HOSTS, "git.example=192.0.2.7,git.example=2001:db8::7"));

        assertThat(settings.dns().upstreamsText()).isEqualTo("192.0.2.53,2001:db8::53,[2001:db8::54]:5353");
        assertThat(settings.dns().stubDomains()).hasToString("[corp.example=192.0.2.54, corp.example=192.0.2.55:8600]");
        assertThat(settings.dns().hosts()).hasSize(2);
        assertThat(SettingsFile.with(settings, Map.of()).dns()).isEqualTo(settings.dns());
    }

    @Test
    void upstream_servers_come_from_the_hosts_file_or_from_another() {
        Settings settings = SettingsFile.with(defaults, Map.of(Setting.DNS_UPSTREAMS, "/etc/pods.conf"));

        assertThat(defaults.dns().resolvConf()).hasToString("/etc/resolv.conf");
        assertThat(SettingsFile.with(settings, Map.of()).dns().resolvConf()).hasToString("/etc/pods.conf");
    }

    @Test
    void every_invalid_item_is_named() {
        assertThatThrownBy(() -> SettingsFile.with(
                        defaults,
                        Map.of(
                                Setting.DNS_UPSTREAMS, "dns.example,192.0.2.53:0",
                                Setting.DNS_STUB_DOMAINS, "corp.example,cluster.local=192.0.2.53",
                                Setting.DNS_HOSTS, "192.0.2.7=git.example,a..b=192.0.2.7")))
                .hasMessageContainingAll(
                        "\"dns.example\"",
                        "\"192.0.2.53:0\"",
                        "\"corp.example\"",
                        "cannot be a stub domain",
                        "\"192.0.2.7=git.example\"",
                        "\"a..b=192.0.2.7\"");
    }
}
