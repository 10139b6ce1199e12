package dev.lockstep.cli.internal.output;

import dev.lockstep.common.internal.OutputKind;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.internal.WholeFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes verdicts in the JUnit XML format, which build servers display. */
public final class JUnitXml {

  /** A group of test cases. */
  public record Suite(String name, Optional<Duration> time, List<Case> cases) {

    private long count(Verdict verdict) {
      return cases.stream()
          .flatMap(test -> test.problem().stream())
          .filter(problem -> problem.verdict() == verdict)
          .count();
    }
  }

  /** A test case with one verdict. Its warnings are written as the standard output of the test. */
  public record Case(
      String group,
      String name,
      Optional<Duration> time,
      Optional<Problem> problem,
      List<String> warnings) {

    /** Returns the case of an input that cannot be read. */
    public static Case unreadable(String group, String name, String message) {
      return new Case(
          group,
          name,
          Optional.empty(),
          Optional.of(new Problem(Verdict.INCONCLUSIVE, "bad-input", message, "")),
          List.of());
    }
  }

  /**
   * The reason why a case has not passed. It is written as a failure if the verdict is
   * <i>violated</i>, as an error if it is <i>inconclusive</i>, and else as a skipped test.
   */
  public record Problem(Verdict verdict, String type, String message, String text) {}

  private JUnitXml() {}

  /** Writes {@code file} atomically. */
  public static void write(Path file, List<Suite> suites) throws IOException {
    WholeFile.write(OutputKind.JUNIT.target(file), output -> write(output, suites));
  }

  private static void write(OutputStream output, List<Suite> suites) throws IOException {
    try {
      XMLStreamWriter xml = XMLOutputFactory.newFactory().createXMLStreamWriter(output, "UTF-8");
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeComment("written by lockstep");
      xml.writeStartElement("testsuites");
      for (Suite suite : suites) {
        write(xml, suite);
      }
      xml.writeEndElement();
      xml.writeEndDocument();
      xml.close();
    } catch (XMLStreamException e) {
      if (e.getNestedException() instanceof IOException cause) {
        throw cause;
      }
      throw new IOException("the report cannot be written: " + e.getMessage(), e);
    }
  }

  private static void write(XMLStreamWriter xml, Suite suite) throws XMLStreamException {
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", clean(suite.name()));
    attribute(xml, "tests", suite.cases().size());
    attribute(xml, "failures", suite.count(Verdict.VIOLATED));
    attribute(xml, "errors", suite.count(Verdict.INCONCLUSIVE));
    attribute(xml, "skipped", suite.count(Verdict.HOLDS));
    time(xml, suite.time());
    for (Case test : suite.cases()) {
      xml.writeStartElement("testcase");
      xml.writeAttribute("classname", clean(test.group()));
      xml.writeAttribute("name", clean(test.name()));
      time(xml, test.time());
      if (test.problem().isPresent()) {
        Problem problem = test.problem().get();
        xml.writeStartElement(
            switch (problem.verdict()) {
              case VIOLATED -> "failure";
              case INCONCLUSIVE -> "error";
              case HOLDS -> "skipped";
            });
        if (problem.verdict() != Verdict.HOLDS) {
          xml.writeAttribute("type", problem.type());
        }
        xml.writeAttribute("message", clean(problem.message()));
        xml.writeCharacters(clean(problem.text()));
        xml.writeEndElement();
      }
      if (!test.warnings().isEmpty()) {
        xml.writeStartElement("system-out");
        for (String warning : test.warnings()) {
          xml.writeCharacters(clean("warning: " + warning + "\n"));
        }
        xml.writeEndElement();
      }
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }

  private static void time(XMLStreamWriter xml, Optional<Duration> time) throws XMLStreamException {
    if (time.isPresent()) {
      xml.writeAttribute(
          "time", String.format(Locale.ROOT, "%.3f", time.get().toMillis() / 1000.0));
    }
  }

  private static void attribute(XMLStreamWriter xml, String name, long value)
      throws XMLStreamException {
    xml.writeAttribute(name, Long.toString(value));
  }

  /** Replaces the characters that XML does not allow, which logs may contain. */
  private static String clean(String text) {
    return text.codePoints()
        .map(point -> isXml(point) ? point : 0xFFFD)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private static boolean isXml(int point) {
    return point == '\t'
        || point == '\n'
        || point == '\r'
        || (point >= 0x20 && point <= 0xD7FF)
        || (point >= 0xE000 && point <= 0xFFFD)
        || point >= 0x10000;
  }
}
