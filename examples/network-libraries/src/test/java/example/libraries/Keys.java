package example.libraries;

/** A key-value store. Over HTTP, a request is a POST whose path is the key. */
@FunctionalInterface
interface Keys {
  /** Writes the value unless it is empty, and returns the key's value, which may be empty. */
  String exchange(String key, String value) throws Exception;
}
