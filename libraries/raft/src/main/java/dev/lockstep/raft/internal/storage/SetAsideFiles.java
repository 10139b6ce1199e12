package dev.lockstep.raft.internal.storage;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that one repair has moved to a subfolder, viewed as a folder of their own. The view
 * includes the snapshots of the parent folder, because an intact snapshot is not moved. It also
 * includes the segments that an interrupted repair has yet to move.
 */
record SetAsideFiles(FolderReader parent, String subfolder) implements FolderReader {

  private static final Pattern SUBFOLDER = Pattern.compile("damaged-[0-9]{1,18}");

  /** Returns the name that a file gets in the repair whose new log begins with this segment. */
  static String name(long firstSegment, String file) {
    return "damaged-" + firstSegment + "/" + file;
  }

  static boolean isSubfolder(String name) {
    return SUBFOLDER.matcher(name).matches();
  }

  /** Returns the names of all files that have been set aside. */
  static List<String> names(FolderReader folder) throws IOException {
    return folder.list().stream().filter(name -> isSubfolder(subfolderOf(name))).toList();
  }

  static List<SetAsideFiles> in(FolderReader folder) throws IOException {
    return names(folder).stream()
        .map(name -> new SetAsideFiles(folder, subfolderOf(name)))
        .distinct()
        .toList();
  }

  private static String subfolderOf(String name) {
    return name.substring(0, Math.max(0, name.indexOf('/')));
  }

  @Override
  public List<String> list() throws IOException {
    long firstNew = Long.parseLong(subfolder.substring(subfolder.indexOf('-') + 1));
    return Stream.of(
            parent.list().stream()
                .filter(name -> subfolderOf(name).equals(subfolder))
                .map(name -> name.substring(subfolder.length() + 1)),
            NumberedFile.SNAPSHOT.numbers(parent).stream().map(NumberedFile.SNAPSHOT::name),
            NumberedFile.SEGMENT.numbers(parent).stream()
                .filter(number -> number < firstNew)
                .map(NumberedFile.SEGMENT::name))
        .flatMap(names -> names)
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public long size(String name) throws IOException {
    return parent.size(locate(name));
  }

  @Override
  public InputStream read(String name, long offset) throws IOException {
    return parent.read(locate(name), offset);
  }

  @Override
  public String describe(String name) {
    return parent.describe(subfolder + "/" + name);
  }

  private String locate(String name) throws IOException {
    String moved = subfolder + "/" + name;
    return parent.list().contains(moved) ? moved : name;
  }
}
