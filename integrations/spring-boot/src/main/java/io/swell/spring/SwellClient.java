package io.swell.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.beans.factory.annotation.Value;

/**
 * Injects a client of a deployment, which may run in another application. The parameter or field has the type of a service's
 * interface, of a {@link io.swell.handle.DeploymentHandle} with its type arguments, or of {@link io.swell.JsonClient}.
 *
 * <p>The client is a bean, which tests can mock or spy on. Injections of one deployment and type share it, so do not close it.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
@Value("#{@swellInjectedClient.client()}")
public @interface SwellClient {

    /** The name of the deployment; it may have placeholders. */
    String value();
}
