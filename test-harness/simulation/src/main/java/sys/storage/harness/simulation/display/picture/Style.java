package sys.storage.harness.simulation.display.picture;

import java.util.Locale;

/** The colours, line styles and fonts of a diagram. */
final class Style {

  static final String CSS = css();

  private Style() {}

  static String name(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String css() {
    var css =
        new StringBuilder(
            """
            text { font: 10px system-ui, sans-serif; fill: var(--text) }
            .paper { fill: var(--back) }
            .title { font-size: 15px; font-weight: 600 } .faint { fill: var(--faint); font-size: 11px }
            .legend { font-size: 11px } .head { font-size: 12px; font-weight: 600 }
            .label, .carried { paint-order: stroke; stroke: var(--back); stroke-width: 3px }
            .carried { font-size: 8.5px }
            .time { fill: var(--faint) } .step { font: 10px ui-monospace, monospace }
            .message { stroke-width: 1.2 } .open { stroke-dasharray: 3 3 }
            .lost { stroke: var(--bad); stroke-width: 1.8 }
            .bar { stroke: var(--faint); stroke-width: 0.6 }
            .down { stroke: var(--bad); stroke-width: 1; stroke-dasharray: 2 4 }
            .joint { fill: var(--yellow); fill-opacity: .2; stroke: var(--yellow); stroke-width: 0.5 }
            .intervention { stroke: var(--faint); stroke-width: 0.6; stroke-dasharray: 1 3 }
            .touched { fill: var(--text) }
            .operation { stroke: var(--faint); stroke-width: 0.6 }
            .answered { fill: var(--blue); fill-opacity: .3 } .failed { fill: var(--orange); fill-opacity: .3 } .unanswered { fill: var(--back) }
            .violation { stroke: var(--bad); stroke-width: 2 }
            .violated { fill: none; stroke: var(--bad); stroke-width: 3 }
            .verdict { fill: var(--panel); stroke: var(--bad) }
            .verdict-text { font-size: 12px; font-weight: 600; fill: var(--bad) }
            """);
    for (Standing standing : Standing.values()) {
      css.append(".%s { fill: %s }%n".formatted(name(standing), standing.colour()));
    }
    for (Traffic traffic : Traffic.values()) {
      css.append(".%s { stroke: %s } ".formatted(name(traffic), traffic.colour()));
      css.append(".%s-text { fill: %s }%n".formatted(name(traffic), traffic.colour()));
    }
    return css.toString();
  }

  /** The SVG definitions of the arrowheads, one for each colour. */
  static String markers() {
    var defs = new StringBuilder("<defs>");
    for (Traffic traffic : Traffic.values()) {
      defs.append(
          ("<marker id=\"%s\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"6\""
                  + " markerHeight=\"6\" orient=\"auto\"><path d=\"M0 0L8 4L0 8Z\" fill=\"%s\"/>"
                  + "</marker>")
              .formatted(name(traffic), traffic.colour()));
    }
    return defs.append("</defs>").toString();
  }
}
