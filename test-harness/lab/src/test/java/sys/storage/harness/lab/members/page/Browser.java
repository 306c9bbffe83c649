package sys.storage.harness.lab.members.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import sys.storage.harness.patience.Eventually;

/**
 * A headless Chromium with one page open. Where there is none, tests are skipped; in CI they fail.
 */
public final class Browser implements AutoCloseable {

  private static final Path SCREENSHOTS = Path.of("target", "pages");

  private static final int LAPTOP_WIDTH = 1366;
  private static final int LAPTOP_HEIGHT = 650;

  private final ChromeDriver driver;

  private Browser(ChromeDriver driver) {
    this.driver = driver;
  }

  /** Starts a browser. */
  public static Browser start() {
    Optional<File> browser = program("chromium", "google-chrome");
    Optional<File> control = program("chromedriver");
    boolean found = browser.isPresent() && control.isPresent();
    if (!found && System.getenv("CI") == null) {
      Assumptions.abort("no headless browser: install the packages chromium and chromium-driver");
    }
    assertThat(found).as("chromium and chromedriver are on the PATH").isTrue();
    var log = new LoggingPreferences();
    log.enable(LogType.BROWSER, Level.ALL);
    var options = new ChromeOptions();
    options.setBinary(browser.orElseThrow());
    // Its sandbox needs a user who is not root, and /dev/shm is small in a container.
    options.addArguments("--headless=new", "--no-sandbox", "--disable-dev-shm-usage");
    options.addArguments(
        "--host-resolver-rules=MAP *.example 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    options.setCapability("goog:loggingPrefs", log);
    var service =
        new ChromeDriverService.Builder().usingDriverExecutable(control.orElseThrow()).build();
    var driver = new ChromeDriver(service, options);
    driver.manage().window().setSize(new Dimension(1280, 900));
    return new Browser(driver);
  }

  private static Optional<File> program(String... names) {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Stream.of(names)
        .flatMap(name -> Stream.of(path.split(File.pathSeparator)).map(in -> new File(in, name)))
        .filter(File::canExecute)
        .findFirst();
  }

  /** Opens a page from a file. */
  public void open(Path page) {
    open(page.toUri());
  }

  /**
   * Opens a page; of servers, those on 127.0.0.1 are within reach, also as {@code NAME.example}.
   */
  public void open(URI page) {
    driver.get(page.toString());
  }

  /** The reader has a window of this size, and prefers dark pages or light ones. */
  public void look(int width, int height, boolean dark) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
  }

  /** The first element that a CSS selector finds. */
  public WebElement element(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  /** All elements that a CSS selector finds. */
  public List<WebElement> elements(String selector) {
    return driver.findElements(By.cssSelector(selector));
  }

  /** The texts of all elements that a selector finds, read at one instant. */
  public List<String> texts(String selector) {
    return ((List<?>)
            run(
                "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent)",
                selector))
        .stream().map(String::valueOf).toList();
  }

  /** Waits until one of the elements that a selector finds contains a text. */
  public void await(String selector, String text) {
    await(Eventually.await(selector + " says " + text), selector, text);
  }

  /** Like {@link #await(String, String)}, with a limit of the caller's choice. */
  public void await(Duration limit, String selector, String text) {
    await(Eventually.await(selector + " says " + text).atMost(limit), selector, text);
  }

  private void await(Eventually waiting, String selector, String text) {
    var _ =
        waiting.until(
            () -> texts(selector), texts -> texts.stream().anyMatch(it -> it.contains(text)));
  }

  /** Asserts that the page is no wider than its window. */
  public void assertFitsSideways() {
    assertThat(
            run(
                "const page = document.scrollingElement; return page.scrollWidth - page.clientWidth"))
        .as("how far the page scrolls sideways")
        .isEqualTo(0L);
  }

  /**
   * Keeps screenshots of a laptop's window and a phone's, light and dark, and leaves the laptop's.
   */
  public void keepScreenshots(String name) throws IOException {
    for (boolean dark : List.of(true, false)) {
      String look = dark ? "dark" : "light";
      look(390, 1400, dark);
      assertFitsSideways();
      keepScreenshot("%s-phone-%s".formatted(name, look));
      look(LAPTOP_WIDTH, LAPTOP_HEIGHT, dark);
      assertFitsSideways();
      keepScreenshot("%s-laptop-%s".formatted(name, look));
    }
  }

  /** Runs a script in the page. */
  public Object run(String script, Object... arguments) {
    return Optional.ofNullable(driver.executeScript(script, arguments)).orElse("");
  }

  /** Asserts that nothing was said in the console. */
  public void assertQuiet() {
    assertThat(driver.manage().logs().get(LogType.BROWSER).getAll()).as("console").isEmpty();
  }

  /** Asserts that nothing was said in the console, and that the page has fetched nothing. */
  public void assertQuietAndSelfContained() {
    assertQuiet();
    assertThat(run("return performance.getEntriesByType('resource').map(it => it.name)"))
        .as("what the page has fetched")
        .isEqualTo(List.of());
  }

  /** Keeps what is to be seen now as {@code target/pages/NAME.png}. */
  public void keepScreenshot(String name) throws IOException {
    Files.createDirectories(SCREENSHOTS);
    Files.write(SCREENSHOTS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
