package com.acme.manual;

import io.swell.replica.RequestContext;
import jakarta.validation.constraints.Email;

/** The service of docs/calls/http.md#json-of-your-classes and docs/calls/http.md#control-who-may-call-over-http. */
public interface Accounts {

    public static class Account {
        @Email
        private String mail = "";

        private String language = "en";
        private int creditLimit = 100;

        public String getMail() {
            return mail;
        }

        public void setMail(String mail) {
            this.mail = mail;
        }

        public String getLanguage() {
            return language;
        }

        public void setLanguage(String language) {
            this.language = language;
        }

        public void charge(int amount) {
            creditLimit -= amount;
        }

        public boolean mayOrder() {
            return creditLimit > 0;
        }
    }

    default Account open(Account account) {
        return account;
    }

    default String whoAmI() {
        RequestContext request = RequestContext.current().orElseThrow();
        return request.callerName().orElse("nobody") + " " + request.callerHeaders();
    }
}
