package sys.storage.harness.testbed.picture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import sys.storage.harness.testbed.picture.Bars.Bar;
import sys.storage.harness.testbed.picture.Curves.Curve;
import sys.storage.harness.testbed.picture.Curves.Point;

class ChartsTest {

  @Test
  void aBarIsAsLongAsItsFigureAndNamesAreText() throws Exception {
    Document chart =
        parse(
            Bars.draw(
                "a <b> & c",
                List.of(
                    new Bar("first", 0, 100, 100, 100, "100/s"),
                    new Bar("second", 1, 150, 200, 250, "200/s")),
                "here"));
    assertThat(width(chart, 1)).isBetween(1.99 * width(chart, 0), 2.01 * width(chart, 0));
    assertThat(chart.getElementsByTagName("line").getLength()).as("ranges").isOne();
    assertThat(chart.getDocumentElement().getTextContent())
        .contains("a <b> & c", "first", "200/s", "here");
  }

  @Test
  void aLongNameWidensTheChartInsteadOfBeingCutOff() throws Exception {
    String name = "n".repeat(70);
    Document chart = parse(Bars.draw("title", List.of(new Bar(name, 0, 1, 1, 1, "1 ms")), "here"));
    var bar = (Element) chart.getElementsByTagName("rect").item(0);
    double left = Double.parseDouble(bar.getAttribute("x"));
    assertThat(left).as("room for the name, at 7 pixels a letter").isGreaterThan(7 * 70);
    String[] viewBox = chart.getDocumentElement().getAttribute("viewBox").split(" ", -1);
    assertThat(left + width(chart, 0)).isLessThan(Double.parseDouble(viewBox[2]));
  }

  @Test
  void aCurveHasADotForEachPoint() throws Exception {
    Document chart =
        parse(
            Curves.draw(
                "latency",
                "writes a second",
                "ms",
                List.of(
                    new Curve("p50", List.of(new Point(0, 0), new Point(1_000, 2))),
                    new Curve("p99", List.of(new Point(1_000, 40)))),
                "here"));
    assertThat(chart.getElementsByTagName("circle").getLength()).isEqualTo(3);
    assertThat(chart.getDocumentElement().getTextContent()).contains("p50", "p99", "1,000", "40");
  }

  private static double width(Document chart, int bar) {
    return Double.parseDouble(
        ((Element) chart.getElementsByTagName("rect").item(bar)).getAttribute("width"));
  }

  private static Document parse(String svg) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
  }
}
