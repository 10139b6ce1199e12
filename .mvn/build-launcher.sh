# shellcheck shell=sh
# Defines build_if_stale, with which the launcher of a clone builds the command before it runs it. An installed launcher
# never builds, so the archive does not contain this file.
#
# The launcher sources this file. It provides the function say, and the variables root, java_home, min_java_major, jar_dir
# and options_dir.
# shellcheck disable=SC2154

build_dir=${jar_dir%/*}
# The same folder, relative to the root.
work=${build_dir#"$root"/}
# The lock is a folder, because mkdir is atomic: it succeeds for exactly one of several processes.
lock=$build_dir/lock
lock_timeout_seconds=900
# Beyond this number of changed and dependent files, Maven builds the command.
max_recompiled_files=250
maven_pid=

# Builds the command unless it is up to date. Only one process builds at a time, and the others wait for it.
build_if_stale() {
  if is_up_to_date; then
    return 0
  fi
  acquire_lock || return 1
  # Another process may have built the command while this one waited for the lock.
  is_up_to_date || build || return 1
  release_lock
  trap - EXIT HUP INT TERM
}

# Prints the POMs, the main sources and their folders in the folder $1 that pass the given tests of `find`.
# Modules are one or two folders deep.
find_sources() {
  top=$1
  shift
  find "$top/pom.xml" "$top"/*/pom.xml "$top"/*/*/pom.xml "$top"/*/src/main "$top"/*/*/src/main \
    "$@" -print 2>/dev/null || true
}

is_up_to_date() {
  [ -f "$jar_dir/built" ] || return 1
  # Deleting a file changes only its folder. So does an editor's temporary file, so the list of files decides.
  [ -z "$(find_sources "$root" -newer "$jar_dir/built")" ] || {
    [ -z "$(find_sources "$root" -type f -newer "$jar_dir/built")" ] &&
      [ "$(list_sources)" = "$(cat "$jar_dir/sources" 2>/dev/null)" ]
  }
}

# Prints the paths of all sources, in a form that does not depend on the locale or on the location of the clone.
list_sources() {
  (cd "$root" && find_sources . -type f | LC_ALL=C sort)
}

build() {
  if ! command -v mvn >/dev/null; then
    say "has to be built first and needs Maven (3.8 or newer) for that; there is no 'mvn' on the PATH."
    return 1
  fi
  if [ -d "$jar_dir" ]; then
    say "building Lockstep (its sources changed) ..."
  else
    say "building Lockstep (first use; a minute or two) ..."
  fi
  rm -rf "$build_dir/new"
  mkdir -p "$build_dir/new"
  # The timestamp is created before the build, so that a file that is edited during the build counts as newer.
  : >"$build_dir/new/built"
  list_sources >"$build_dir/new/sources"
  rm -f "$build_dir/errors"
  if ! recompile_changed_files >"$build_dir/recompile.log" 2>&1 </dev/null; then
    # The jars lack the libraries that are needed only to compile. Any other error would also stop Maven.
    if grep -s -q ': error: ' "$build_dir/errors" && ! grep -q -e 'does not exist' -e 'cannot access' "$build_dir/errors"; then
      say "the build failed:"
      cat "$build_dir/errors" >&2
      return 1
    fi
    run_maven && copy_built_jars || return 1
  fi
  install_jars
}

# Copies the jars of the last build, and updates them with the changed files and those that may depend on the change. Maven
# would compile their whole modules, and all modules that depend on these. This function fails, and so leaves the work to
# Maven, if a file was added or deleted, if too many files may be affected, or if one uses ASM. It runs in a subshell, and
# uses relative paths, which contain no spaces.
recompile_changed_files() (
  [ -f "$jar_dir/built" ] && [ "$(cat "$jar_dir/sources")" = "$(cat "$build_dir/new/sources")" ] || return 1
  cp -R "$jar_dir/lockstep-cli.jar" "$jar_dir/lib" "$build_dir/new" && cd "$root" || return 1
  changed=$(command_sources -newer "$jar_dir/built")
  pending=
  for file in $changed; do
    case $file in
      */src/main/java/*.java) pending="$pending $file" ;;
      */src/main/resources/*)
        jar=$(jar_of "${file%/src/main/*}") &&
          jdk_tool jar -u0f "$jar" -C "${file%/src/main/*}/src/main/resources" "${file#*/src/main/resources/}"
        ;;
      *) false ;;
    esac || return 1
  done
  count=0
  # A dependent file can change in turn, for example if it derives a constant from a changed one.
  while [ -n "$pending" ]; do
    # shellcheck disable=SC2086
    set -- $pending
    count=$((count + $#))
    [ "$count" -le "$max_recompiled_files" ] && recompile "$@" && pending=$(dependents "$@") || return 1
  done
)

# Prints the relative paths of the command's sources and of all POMs that pass the given tests of `find`.
command_sources() {
  find_sources . -type f "$@" | sed 's,^\./,,' | grep -E -v '^(examples/[^/]*|benchmarks|command/spark|libraries/durable)/src/' || true
}

# Prints the path of the new jar of the module $1.
jar_of() {
  case $1 in
    command/cli) set -- "$work/new/lockstep-cli.jar" ;;
    *) set -- "$work/new/lib/lockstep-${1##*/}"-[0-9]*.jar ;;
  esac
  [ $# -eq 1 ] && [ -f "$1" ] && echo "$1"
}

# Compiles source files into the new jars, and writes their declarations before and after that to two files.
recompile() {
  # Only Maven can redirect a class to the private copy of ASM.
  ! grep -q '^import .*org\.objectweb\.' "$@" || return 1
  rm -rf "$work/classes"
  jdk_tool javac --release "$min_java_major" -g -parameters -encoding UTF-8 -proc:none -implicit:none -XDstringConcat=inline \
    -J-Duser.language=en -cp "$work/new/lockstep-cli.jar" -d "$work/classes" "$@" 2>"$work/errors" || return 1
  modules=$(printf '%s\n' "$@" | sed 's,/src/main/.*,,' | sort -u)
  printf '%s\n' "$@" | sed -e 's,.*/src/main/java/,^,' -e 's,\.java$,[.$],' >"$work/patterns"
  for module in $modules; do
    jar=$(jar_of "$module") && jdk_tool jar -tf "$jar" || return 1
  done >"$work/entries"
  grep -f "$work/patterns" "$work/entries" | declarations "$work/new/lockstep-cli.jar" >"$work/before" || return 1
  (cd "$work/classes" && find . -name '*.class') | sed 's,^\./,,' | declarations "$work/classes" >"$work/after" || return 1
  for module in $modules; do
    for package in $(printf '%s\n' "$@" | sed -n "s,^$module/src/main/java/\(.*/\)\{0\,1\}[^/]*$,./\1,p" | sort -u); do
      (cd "$work/classes" && printf -- "-C $work/classes %s\n" "$package"*.class)
    done >"$work/entries"
    jdk_tool jar -u0f "$(jar_of "$module")" "@$work/entries" || return 1
  done
}

# Reads names of class files in the class path $1, and prints one line for each class, and one for each member that other
# files can use. A member's line begins with that of its class. Other files cannot name anonymous and local classes.
declarations() {
  # shellcheck disable=SC2046
  jdk_tool javap -private -constants -cp "$1" $(grep -v '\$[0-9]' | sed 's/\.class$//') >"$work/javap" || return 1
  # A record pattern depends on the names and the order of the components without mentioning them. So these form one more
  # member, which has the name of the record.
  awk '
    /^[^ ].*\{$/ { class = $0; components = ""; print }
    /^  private final / && class ~ / extends java\.lang\.Record / { components = components $NF }
    /^ / && !/^ *(static \{|private )/ { print class $0 }
    /^\}/ && components != "" {
      name = class
      sub(/^([a-z]+ )*class /, "", name)
      sub(/[ <].*/, "", name)
      print class "  public " name " = " components
    }' "$work/javap" | LC_ALL=C sort
}

# Prints the other source files that may use a declaration which has just changed in the given ones. These are the files
# that contain its name. The function fails for a change that can also affect a file without that name: the supertypes of
# a class, a method that a lambda may implement, or one that `for` and `try` call.
dependents() {
  LC_ALL=C comm -3 "$work/before" "$work/after" >"$work/difference"
  # The lines of new declarations begin with a tab. A new class without supertypes affects nothing.
  ! grep -E '^[a-z][^{]*\{$|^[^{]* (implements|extends) [^{]*\{$|\{ .*( abstract | iterator\(| close\()' "$work/difference" |
    grep -E -q -v '^[[:space:]][^{]* extends java\.lang\.(Record|Enum<[^ ]*>) \{$' || return 1
  # A switch that covers an enum names its old constants.
  sed -n 's/^[[:space:]]\([^{]* extends java\.lang\.Enum<[^{]*{  public static final \).*/\1/p' "$work/difference" >"$work/enums"
  enum_constants=$([ ! -s "$work/enums" ] || grep -F -f "$work/enums" "$work/before" || true)
  printf '%s\n' "$@" >"$work/compiled"
  all_sources=$(command_sources -name '*.java')
  { cat "$work/difference" && printf '%s\n' "$enum_constants"; } | grep '{  ' | while read -r member; do
    possible_users "${member%%\{  *}" "${member#*\{  }"
  done | sort -u | grep -F -x -v -f "$work/compiled" || true
}

# Prints the source files that may use the member $2 of the class $1. Both are declarations as javap prints them.
possible_users() {
  class_name=$(printf '%s\n' "$1" | sed -E -e 's/^([a-z]+ )*(class|interface) //' -e 's/[ <].*//' -e 's/.*[.$]//')
  member_name=$(printf '%s\n' "$2" | sed -e 's/ *[(=;].*//' -e 's/.*[ .$]//')
  case $2 in
    public* | protected*) candidates=$all_sources ;;
    *) candidates=$(sed 's,[^/]*$,*.java,' "$work/compiled" | sort -u) ;;
  esac
  # shellcheck disable=SC2086
  case $1:${2%%=*} in
    # No class inherits this member, and the compiler's warnings forbid its use through an instance.
    *'final class '*:*'static '* | *'interface '*:*'static '*'('*) candidates=$(grep -l -w -F "$class_name" $candidates) ;;
  esac
  # shellcheck disable=SC2086
  case ${2%%=*} in
    *" $member_name("*) grep -l -E "(^|[^[:alnum:]_])$member_name\(|::$member_name" /dev/null $candidates ;;
    *) grep -l -w -F "$member_name" /dev/null $candidates ;;
  esac
}

# Runs the program $1 of the JDK.
jdk_tool() {
  tool=$1
  shift
  "$java_home/bin/$tool" "-J-XX:VMOptionsFile=$options_dir/javac.options" "$@"
}

run_maven() {
  log=$build_dir/build.log
  # Maven runs in the background, because the shell handles a signal immediately only while it is in `wait`.
  (
    # On a JDK that is new enough, Maven compiles in its own JVM, which is faster.
    JAVA_HOME=$java_home
    export JAVA_HOME
    exec mvn -B -q -Dstyle.color=never -f "$root/pom.xml" -DskipTests -pl :lockstep-cli -am package
  ) >"$log" 2>&1 </dev/null &
  maven_pid=$!
  if ! wait "$maven_pid"; then
    maven_pid=
    say "the build failed:"
    # Show the compiler's messages without Maven's general advice. If there are none, show the end of the log.
    sed -n -e '/\[ERROR\] ./p' -e '/\[WARNING\] .*\.java/p' -e '/Failed to execute goal/q' "$log" | grep . >&2 ||
      tail -n 12 "$log" >&2
    say "the full log is $log"
    return 1
  fi
  maven_pid=
}

# The command runs from a copy, so that a later build does not change the files of a command that is still running.
copy_built_jars() {
  rm -rf "$build_dir/new/lib"
  # Other builds leave jars with sources and Javadoc next to the jar with the classes.
  set --
  for jar in "$root"/command/cli/target/lockstep-cli-*.jar; do
    case $jar in
      *-sources.jar | *-javadoc.jar) ;;
      *) set -- "$@" "$jar" ;;
    esac
  done
  if ! { cp "$@" "$build_dir/new/lockstep-cli.jar" && cp -R "$root/command/cli/target/lib" "$build_dir/new/lib"; }; then
    say "the built jars cannot be copied to $build_dir"
    return 1
  fi
}

# Replaces jar_dir with the new jars.
install_jars() {
  rm -rf "$build_dir/old"
  if [ -d "$jar_dir" ]; then
    mv "$jar_dir" "$build_dir/old"
  fi
  mv "$build_dir/new" "$jar_dir" || return 1
  rm -rf "$build_dir/old"
}

# Waits for the lock, and arranges for its release when the shell exits. Takes over a lock whose owner has died.
acquire_lock() {
  mkdir -p "$build_dir" 2>/dev/null || true
  waited_seconds=0
  mkdir_failures=0
  until mkdir_error=$(mkdir "$lock" 2>&1); do
    if [ ! -d "$lock" ]; then
      # Either another process has just released the lock, or no folder can be created here at all.
      mkdir_failures=$((mkdir_failures + 1))
      if [ "$mkdir_failures" -ge 3 ]; then
        say "the command is missing or older than its sources, and it cannot be built here:"
        say "$mkdir_error"
        say "build it as a user who may write there, or use a copy."
        return 1
      fi
      continue
    fi
    owner_pid=
    if is_lock_abandoned && mv "$lock" "$lock.$$" 2>/dev/null; then
      # If another process replaced the lock between the check and the move, put that process's lock back.
      if [ "$(head -n 1 "$lock.$$/pid" 2>/dev/null)" = "$owner_pid" ]; then
        rm -rf "$lock.$$"
      else
        mv "$lock.$$" "$lock" 2>/dev/null || true
      fi
      continue
    fi
    if [ "$waited_seconds" -eq 0 ]; then
      say "waiting for another lockstep that is building ..."
    fi
    if [ "$waited_seconds" -ge "$lock_timeout_seconds" ]; then
      say "waited $lock_timeout_seconds s for another build. If there is none, remove $lock"
      return 1
    fi
    sleep 1
    waited_seconds=$((waited_seconds + 1))
  done
  trap release_lock EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  printf '%s\n' "$$" "$(start_time "$$")" >"$lock/pid" || true
}

# Stops Maven if it is still running, and releases the lock.
release_lock() {
  if [ -n "$maven_pid" ]; then
    kill "$maven_pid" 2>/dev/null || true
    wait "$maven_pid" || true
  fi
  rm -rf "$lock"
}

# Returns whether the owner of the lock has died, and sets owner_pid. A lock that names no owner is either being created
# or was left by an interrupted process, so it counts as abandoned only after five seconds.
is_lock_abandoned() {
  { read -r owner_pid && read -r owner_start_time; } <"$lock/pid" 2>/dev/null || owner_start_time=
  if [ -z "${owner_pid:-}" ]; then
    [ "$waited_seconds" -ge 5 ]
  else
    actual_start_time=$(start_time "$owner_pid")
    [ -z "$actual_start_time" ] || { [ -n "$owner_start_time" ] && [ "$actual_start_time" != "$owner_start_time" ]; }
  fi
}

# Prints the start time of process $1, or nothing if there is no such process. The start time distinguishes the owner of
# the lock from a later process that reuses its id.
start_time() {
  if [ -r /proc/self/stat ]; then
    { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 0
    # The second field is a name in parentheses, which may contain spaces.
    # shellcheck disable=SC2086
    set -- ${stat##*) }
    echo "${20}"
  else
    ps -o lstart= -p "$1" 2>/dev/null || true
  fi
}
