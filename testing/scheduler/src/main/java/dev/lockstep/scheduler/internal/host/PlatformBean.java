package dev.lockstep.scheduler.internal.host;

import dev.lockstep.scheduler.internal.runtime.Hooks;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformLoggingMXBean;
import java.lang.management.PlatformManagedObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.JMException;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.NotificationBroadcasterSupport;
import javax.management.ReflectionException;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.OpenDataException;
import org.jspecify.annotations.Nullable;

/**
 * One of the JVM's management beans, as a process sees it: with fixed figures, and without
 * notifications. A setting that the process changes does not reach the real JVM.
 */
final class PlatformBean extends NotificationBroadcasterSupport implements DynamicMBean {
  private final PlatformManagedObject real;
  private final Map<String, @Nullable Object> settings = new HashMap<>();
  private @Nullable DynamicMBean adapter;
  private boolean isRegistered;

  private PlatformBean(PlatformManagedObject real) {
    this.real = real;
  }

  /** Returns a server with the beans that the Java SE specification requires. */
  static MBeanServer newServer() throws JMException {
    List<PlatformManagedObject> beans = new ArrayList<>();
    // The JDK creates its beans only once, so that must leave no mark on a run.
    Hooks.leave();
    try {
      beans.add(ManagementFactory.getClassLoadingMXBean());
      beans.add(ManagementFactory.getCompilationMXBean());
      beans.add(ManagementFactory.getMemoryMXBean());
      beans.add(ManagementFactory.getOperatingSystemMXBean());
      beans.add(ManagementFactory.getRuntimeMXBean());
      beans.add(ManagementFactory.getThreadMXBean());
      beans.addAll(ManagementFactory.getMemoryManagerMXBeans());
      beans.addAll(ManagementFactory.getMemoryPoolMXBeans());
      beans.addAll(ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class));
      beans.addAll(ManagementFactory.getPlatformMXBeans(PlatformLoggingMXBean.class));
    } finally {
      Hooks.reenter();
    }
    MBeanServer server = MBeanServerFactory.createMBeanServer();
    for (PlatformManagedObject real : beans) {
      // A JVM without a compiler has no bean for it.
      if (real != null) {
        var bean = new PlatformBean(real);
        server.registerMBean(bean, real.getObjectName());
        bean.isRegistered = true;
      }
    }
    return server;
  }

  /** Analyses the bean's interface, which is too slow for the many beans that nobody reads. */
  private DynamicMBean adapter() {
    if (adapter == null) {
      Hooks.leave();
      try {
        adapter = new StandardMBean(real, null, true);
      } finally {
        Hooks.reenter();
      }
    }
    return adapter;
  }

  @Override
  public MBeanInfo getMBeanInfo() {
    // The registration needs only the name of the class.
    return isRegistered
        ? adapter().getMBeanInfo()
        : new MBeanInfo(real.getClass().getName(), "", null, null, null, null);
  }

  @Override
  public @Nullable Object getAttribute(String name)
      throws AttributeNotFoundException, MBeanException, ReflectionException {
    Object value = adapter().getAttribute(name);
    return settings.containsKey(name) ? settings.get(name) : fixed(name, value);
  }

  private static @Nullable Object fixed(String name, @Nullable Object value) throws MBeanException {
    return switch (value) {
      case Long figure when !name.equals("Pid") -> ProcessHooks.measure(figure, "get" + name);
      case Double figure -> ProcessHooks.measure(figure, "get" + name);
      case Integer figure when name.endsWith("Count") -> ProcessHooks.measure(figure, name);
      case long[] _ -> Arrays.stream(Hooks.allThreads()).mapToLong(Thread::threadId).toArray();
      case CompositeData _ when name.equals("LastGcInfo") -> null;
      case CompositeData usage -> fixedItems(usage);
      case null, default -> value;
    };
  }

  private static CompositeData fixedItems(CompositeData real) throws MBeanException {
    Map<String, @Nullable Object> items = new HashMap<>();
    for (String key : real.getCompositeType().keySet()) {
      items.put(key, fixed(Character.toUpperCase(key.charAt(0)) + key.substring(1), real.get(key)));
    }
    try {
      return new CompositeDataSupport(real.getCompositeType(), items);
    } catch (OpenDataException e) {
      throw new MBeanException(e);
    }
  }

  @Override
  public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
    for (var known : getMBeanInfo().getAttributes()) {
      if (known.isWritable() && known.getName().equals(attribute.getName())) {
        settings.put(attribute.getName(), attribute.getValue());
        return;
      }
    }
    throw new AttributeNotFoundException("No writable attribute: " + attribute.getName());
  }

  @Override
  public AttributeList getAttributes(String[] names) {
    var found = new AttributeList();
    for (String name : names) {
      try {
        found.add(new Attribute(name, getAttribute(name)));
      } catch (JMException | RuntimeException e) {
        // The result leaves out the attributes that cannot be read.
      }
    }
    return found;
  }

  @Override
  public AttributeList setAttributes(AttributeList attributes) {
    var changed = new AttributeList();
    for (Attribute attribute : attributes.asList()) {
      try {
        setAttribute(attribute);
        changed.add(attribute);
      } catch (AttributeNotFoundException e) {
        // The result leaves out the attributes that cannot be written.
      }
    }
    return changed;
  }

  @Override
  public @Nullable Object invoke(String operation, Object[] arguments, String[] signature)
      throws MBeanException, ReflectionException {
    Object result = adapter().invoke(operation, arguments, signature);
    return result instanceof Number ? fixed(operation, result) : result;
  }
}
