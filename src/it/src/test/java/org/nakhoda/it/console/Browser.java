package org.nakhoda.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.nakhoda.it.cluster.Shell;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/**
 * A person at Chromium, who finds things by the words on them and waits until they are there. The browser is in a network
 * namespace of the test, which nothing leaves; its driver is outside and reaches it by a pipe.
 */
final class Browser implements AutoCloseable {
    private final ChromeDriver driver;
    private final Path downloads;
    private String console;

    /** @param folder for its profile and its downloads */
    Browser(Shell network, Path folder) throws IOException {
        downloads = Files.createDirectories(folder.resolve("downloads"));
        Path program = Files.writeString(
                folder.resolve("chromium"),
                "#!/bin/sh\nexec " + String.join(" ", network.prefix()) + " " + onPath("chromium") + " \"$@\"\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        ChromeOptions options = new ChromeOptions()
                .setBinary(program.toFile())
                .addArguments(
                        "--headless", "--remote-debugging-pipe", "--disable-gpu", "--disable-quic", "--lang=en-US")
                .addArguments("--disable-component-update", "--user-data-dir=" + folder.resolve("profile"))
                .setExperimentalOption(
                        "prefs",
                        Map.of(
                                "download.default_directory",
                                downloads.toString(),
                                "profile.default_content_setting_values.automatic_downloads",
                                1));
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox");
        }
        // the cluster's authority is its own
        options.setAcceptInsecureCerts(true);
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "ALL"));
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(onPath("chromedriver").toFile())
                        .build(),
                options);
        screen(1440, 900, "light");
    }

    private static Path onPath(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() ->
                        new AssertionError(program + " is missing: install the packages chromium and chromium-driver"));
    }

    /** @param scheme light or dark, as the system would say it */
    void screen(int width, int height, String scheme) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Loads an address of a master anew. */
    Browser open(String address) {
        driver.get("about:blank");
        driver.get(address);
        console = URI.create(address).resolve("/console/").toString();
        return this;
    }

    /** @param place what stands behind "#/" */
    Browser go(String place) {
        driver.get(console + "#/" + place);
        return this;
    }

    String address() {
        return driver.getCurrentUrl();
    }

    /** The dialog that was opened last, or else the page. */
    private WebElement inFront() {
        List<WebElement> dialogs = driver.findElements(By.cssSelector("dialog[open]"));
        return dialogs.isEmpty() ? driver.findElement(By.tagName("body")) : dialogs.get(dialogs.size() - 1);
    }

    String text() {
        return inFront().getDomProperty("innerText").replaceAll("[\\s\\u00a0]+", " ");
    }

    Browser sees(String... texts) {
        eventually(() -> assertThat(text()).contains(texts));
        return this;
    }

    Browser seesNo(String... texts) {
        eventually(() -> assertThat(text()).doesNotContain(texts));
        return this;
    }

    /** The button or link with these words, or with this label. */
    Browser press(String words) {
        return click("(.//main | self::dialog | .//aside | .//header)" + pressable(words));
    }

    /** The same in the first row of a table that has this text. */
    Browser pressInRow(String text, String words) {
        return click(".//tr[contains(., \"" + text + "\")]" + pressable(words));
    }

    /** The same in the page's content, where the navigation has the words too. */
    Browser pressInPage(String words) {
        return click(".//main" + pressable(words));
    }

    private static String pressable(String words) {
        return "//*[self::button or self::a or self::summary or self::option][not(@aria-disabled='true')]"
                + "[normalize-space()=\"%1$s\" or @aria-label=\"%1$s\"]".formatted(words);
    }

    Browser click(String xpath) {
        eventually(() -> {
            WebElement target = inFront().findElement(By.xpath(xpath));
            // from under the bar at the top, too
            script("arguments[0].scrollIntoView({block: 'center'})", target);
            target.click();
        });
        return this;
    }

    /** Presses a dialog's button, and waits until the dialog has done its work. */
    Browser confirm(String words) {
        WebElement dialog = eventually(() -> driver.findElement(By.cssSelector("dialog[open]")));
        click("./form/footer" + pressable(words));
        eventually(() -> assertThat(driver.findElements(By.cssSelector("dialog[open]")))
                .as(this::text)
                .doesNotContain(dialog));
        return this;
    }

    Browser fill(String label, CharSequence... text) {
        String xpath = ".//input[@aria-label=\"%1$s\" or ../span=\"%1$s\"]".formatted(label);
        eventually(() -> {
            WebElement field = inFront().findElement(By.xpath(xpath));
            field.sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE);
            field.sendKeys(text);
        });
        return this;
    }

    /** To whatever has the focus. */
    Browser type(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
        return this;
    }

    /** Replaces all in the editor, as pasting does; the cursor is at the end. */
    Browser edit(UnaryOperator<String> change) {
        WebElement content = eventually(() -> driver.findElement(By.className("cm-content")));
        content.click();
        String changed = change.apply(edited());
        content.sendKeys(Keys.chord(Keys.CONTROL, "a"));
        script(
                "const data = new DataTransfer(); data.setData('text/plain', arguments[1]);"
                        + "arguments[0].dispatchEvent(new ClipboardEvent('paste', {clipboardData: data, bubbles: true, cancelable: true}))",
                content,
                changed);
        eventually(() -> assertThat(edited()).isEqualTo(changed));
        return this;
    }

    /** All of the editor's text, of which only a part is on the screen. */
    String edited() {
        return eventually(() -> driver.findElement(By.tagName("nk-editor")).getDomProperty("text"));
    }

    Browser choose(Path file) {
        eventually(() -> driver.findElement(By.cssSelector("input[type=file]")).sendKeys(file.toString()));
        return this;
    }

    Browser drop(String name, String content) {
        eventually(() -> driver.findElement(By.cssSelector("main h1")));
        script(
                "const data = new DataTransfer(); data.items.add(new File([arguments[1]], arguments[0]));"
                        + "document.querySelector('main h1').dispatchEvent(new DragEvent('drop', {dataTransfer: data, bubbles: true, cancelable: true}))",
                name,
                content);
        return this;
    }

    /** @param glob of its name */
    Path downloaded(String glob) {
        return eventually(() -> {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(downloads, glob)) {
                return files.iterator().next();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Looks at the tab that was opened last, and closes it. */
    void inOtherTab(Runnable look) {
        String own = driver.getWindowHandle();
        driver.switchTo().window(eventually(() -> driver.getWindowHandles().stream()
                .filter(tab -> !tab.equals(own))
                .findFirst()
                .orElseThrow()));
        try {
            look.run();
        } finally {
            driver.close();
            driver.switchTo().window(own);
        }
    }

    Object script(String source, Object... arguments) {
        return driver.executeScript(source, arguments);
    }

    long count(String selector) {
        return (Long) script("return document.querySelectorAll(arguments[0]).length", selector);
    }

    byte[] picture() {
        return driver.getScreenshotAs(OutputType.BYTES);
    }

    /** Exceptions and breaches of the content policy since this was asked last; that the API refuses something is neither. */
    List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().equals(Level.SEVERE))
                .map(LogEntry::getMessage)
                .filter(message ->
                        !message.contains("Failed to load resource") && !message.contains("WebSocket connection"))
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
