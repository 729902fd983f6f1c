package dev.parley.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Finds what Parley's classes use of Vert.x, Netty and Jackson, but other versions of them lack.
 */
final class Linkage {

  /**
   * A reference in a constant pool, as javap prints it: the class, the name and the descriptor.
   * Epoll is optional, so the application lacks it.
   */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "ref +#.*// ((?:io/vertx|io/netty(?!/channel/epoll)|com/fasterxml)/\\S+)\\.\"?([^\":]+)\"?:(\\S+)");

  /** The code that needs optional dependencies, which the application does not have. */
  private static final Pattern OPTIONAL = Pattern.compile(".*dev.parley.(cli|node.cluster)\\W.*");

  private Linkage() {}

  /** Returns the methods and fields that no jar in a directory has. */
  static Set<String> missing(Path jars) throws IOException {
    List<URL> urls = new ArrayList<>();
    try (Stream<Path> files = Files.list(jars)) {
      for (Path jar : files.toList()) {
        urls.add(jar.toUri().toURL());
      }
    }
    Set<String> missing = new TreeSet<>();
    try (URLClassLoader loader =
            new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Stream<Path> files = Files.walk(Jar.FILE.resolveSibling("classes"))) {
      for (String file : files.map(Path::toString).filter(Linkage::isOfLibrary).toList()) {
        Matcher found = REFERENCE.matcher(disassemble(file));
        while (found.find()) {
          if (!exists(loader, found.group(1), found.group(2) + ":" + found.group(3))) {
            missing.add(found.group(1) + "." + found.group(2) + found.group(3));
          }
        }
      }
    }
    return missing;
  }

  private static boolean isOfLibrary(String file) {
    return file.endsWith(".class") && !OPTIONAL.matcher(file).matches();
  }

  private static String disassemble(String file) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-v", file);
    return text.toString();
  }

  private static boolean exists(ClassLoader loader, String owner, String member) {
    try {
      return members(Class.forName(owner.replace('/', '.'), false, loader))
          .anyMatch(member::equals);
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /** Returns the names and descriptors of a type's members, including the inherited ones. */
  private static Stream<String> members(Class<?> type) {
    return Stream.of(
            Stream.of(type.getDeclaredFields())
                .map(field -> field.getName() + ":" + field.getType().descriptorString()),
            Stream.of(type.getDeclaredConstructors())
                .map(one -> "<init>:" + descriptor(void.class, one.getParameterTypes())),
            Stream.of(type.getDeclaredMethods())
                .map(
                    one ->
                        one.getName()
                            + ":"
                            + descriptor(one.getReturnType(), one.getParameterTypes())),
            Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .flatMap(Linkage::members)
                .filter(inherited -> !inherited.startsWith("<init>")))
        .flatMap(some -> some);
  }

  private static String descriptor(Class<?> result, Class<?>[] parameters) {
    return MethodType.methodType(result, parameters).descriptorString();
  }
}
