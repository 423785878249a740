package org.nakhoda.client.pod;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintSelector;
import java.util.stream.Stream;

/** Which devices a DeviceTaintRule taints. */
public final class DeviceTaintRules {
    private DeviceTaintRules() {}

    /** A rule without a selector selects no device, and one with an empty selector selects all. */
    public static boolean selects(DeviceTaintRule rule, String driver, String pool, String device) {
        DeviceTaintSelector selector = rule.getSpec().getDeviceSelector();
        return selector != null
                && matches(selector.getDriver(), driver)
                && matches(selector.getPool(), pool)
                && matches(selector.getDevice(), device);
    }

    public static Stream<DeviceTaint> taints(Stream<DeviceTaintRule> rules, String driver, String pool, String device) {
        return rules.filter(rule -> selects(rule, driver, pool, device))
                .map(rule -> rule.getSpec().getTaint());
    }

    private static boolean matches(String wanted, String actual) {
        return wanted == null || wanted.equals(actual);
    }
}
