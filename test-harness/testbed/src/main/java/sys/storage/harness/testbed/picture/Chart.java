package sys.storage.harness.testbed.picture;

import sys.storage.harness.linearizability.picture.Svg;

/** The style that all charts share. It follows the viewer's light or dark colour scheme. */
public final class Chart {

  /** Style of text and axes. */
  public static final String CSS =
      """
      svg { font: 12px system-ui, sans-serif; fill: var(--text) }
      .faint { fill: var(--faint) } .line { stroke: var(--line) }
      .middle { text-anchor: middle } .end { text-anchor: end }
      """;

  private static final String SERIES =
      """
      .title { font-weight: 600; font-size: 14px } .range { stroke: var(--text) }
      .s0 { fill: var(--blue); stroke: var(--blue) } .s1 { fill: var(--bad); stroke: var(--bad) }
      .s2 { fill: var(--good); stroke: var(--good) } .s3 { fill: var(--purple); stroke: var(--purple) }
      .s4 { fill: var(--orange); stroke: var(--orange) }
      .curve { fill: none; stroke-width: 2 } text { stroke: none }
      """;

  static final int WIDTH = 760;

  private Chart() {}

  /** Starts a chart with a title and a footer. */
  static Svg begin(String title, String footer, int width, int height) {
    var svg = new Svg(width, height, title, CSS + SERIES);
    svg.text("title", 8, 18, title);
    svg.text("faint", 8, height - 8, footer);
    return svg;
  }
}
