package dev.lockstep.site.internal.html;

/**
 * Helper methods for writing HTML. All text that comes from a file of the project must be escaped
 * with {@link #escape}.
 */
public final class Html {

  private Html() {}

  /** Escapes text for HTML. The result is also safe inside a double-quoted attribute. */
  public static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  /** Returns a link with the given address and text. */
  public static String link(String address, String text) {
    return "<a href=\"" + escape(address) + "\">" + escape(text) + "</a>";
  }

  /** Returns a number followed by the singular or the plural of a noun. */
  public static String count(int number, String singular, String plural) {
    return number + " " + (number == 1 ? singular : plural);
  }
}
