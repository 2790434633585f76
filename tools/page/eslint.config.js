import js from "@eslint/js";

const html = "Make elements with h() of dom.js: what comes from users must stay text.";

export default [
  { ignores: ["types/**", "target/**"] },
  js.configs.recommended,
  {
    files: ["**/*.js"],
    languageOptions: {
      ecmaVersion: 2023,
      sourceType: "module",
      globals: Object.fromEntries(
        "AbortController addEventListener Date devicePixelRatio document EventSource fetch getComputedStyle HTMLInputElement HTMLSelectElement innerHeight Intl localStorage location matchMedia navigator Node performance removeEventListener requestAnimationFrame ResizeObserver scrollTo setInterval clearInterval setTimeout TextDecoderStream URLSearchParams"
          .split(" ")
          .map((name) => [name, "readonly"]),
      ),
    },
    rules: {
      eqeqeq: "error",
      "no-eval": "error",
      "no-implied-eval": "error",
      "prefer-const": "error",
      "no-restricted-properties": [
        "error",
        ...["innerHTML", "outerHTML", "insertAdjacentHTML", "setHTMLUnsafe", "write", "createContextualFragment"].map((property) => ({
          property,
          message: html,
        })),
      ],
    },
  },
];
